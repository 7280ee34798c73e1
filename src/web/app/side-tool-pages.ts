/** The only place where the site imports the side tools. */

import { findSideTool, SIDE_TOOLS, type SideToolId } from '#/course/side-tools';
import type { ToolPages } from '#/web/router/tool-pages';

const entryPoints = import.meta.glob<ToolPages>('/src/side-tools/*/web/pages.ts', {
  eager: true,
  import: 'pages',
});

function getPages(id: SideToolId): ToolPages {
  const file = `/src/side-tools/${id}/web/pages.ts`;
  const pages = entryPoints[file];
  if (!pages) throw new Error(`SIDE_TOOLS lists ${id}, but there is no ${file}.`);
  return pages;
}

/** Loads a tool's page, or resolves to null if it has none at `path`, which is relative to the base. */
export async function loadToolPage(id: SideToolId, path: string) {
  const tool = findSideTool(id);
  const { load, children } = getPages(id);
  const [, slug] = path.split('/');
  const page = await (slug ? children?.load(slug) : load(path));
  return tool && page ? { title: tool.name, description: tool.description, ...page } : null;
}

/** Returns the paths of all the tools' pages, relative to the base. */
export async function listToolPaths(): Promise<string[]> {
  const addresses: string[] = [];
  for (const { id, address, otherAddresses = [] } of SIDE_TOOLS) {
    const slugs = (await getPages(id).children?.listSlugs()) ?? [];
    addresses.push(address, ...otherAddresses, ...slugs.map((slug) => `${address}${slug}/`));
  }
  return addresses.map((address) => address.slice(1));
}
