/** The only place where the site imports the side tools. */

import { findSideTool, SIDE_TOOLS, type SideToolId } from '#/course/side-tools';
import type { ToolPages } from '#/web/router/tool-pages';

const entryPoints = import.meta.glob<ToolPages>('/src/side-tools/*/web/pages.ts', {
  eager: true,
  import: 'pages',
});

/** Loads a tool's page. `path` is relative to the base. */
export async function loadToolPage(id: SideToolId, path: string) {
  const tool = findSideTool(id);
  const file = `/src/side-tools/${id}/web/pages.ts`;
  const pages = entryPoints[file];
  if (!tool || !pages) throw new Error(`The tool ${id} needs an entry in SIDE_TOOLS, and the file ${file}.`);
  return { title: tool.name, description: tool.description, ...(await pages.load(path)) };
}

/** The paths of all the tools' pages, relative to the base. */
export const toolPaths = SIDE_TOOLS.flatMap(({ address, otherAddresses = [] }) =>
  [address, ...otherAddresses].map((path) => path.slice(1)),
);
