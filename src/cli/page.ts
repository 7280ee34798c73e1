/** Reads what a lesson's page places, with the parser that builds it. Throws a sentence where the page can't be read. */

import type { Placed } from '#/course/verify/page';

interface Node {
  readonly type: string;
  readonly name?: string | null;
  readonly attributes?: readonly { readonly name?: string; readonly value?: unknown }[];
  readonly children?: readonly Node[];
  readonly position?: { readonly start: { readonly line: number } };
}

export async function placedOn(text: string): Promise<readonly Placed[]> {
  // The parser takes as long to load as some lessons to prove, and most commands do without it.
  const [{ createProcessor }, frontmatter, gfm] = await Promise.all([
    import('@mdx-js/mdx'),
    import('remark-frontmatter'),
    import('remark-gfm'),
  ]);
  const page = createProcessor({ remarkPlugins: [frontmatter.default, gfm.default] });
  try {
    return placedIn(page.parse(text) as Node);
  } catch (error) {
    // A tag that is never closed has its place in the sentence; what else is wrong has a line of its own.
    const { line, message } = error as { line?: number; message: string };
    throw new Error(`lesson.mdx${line === undefined ? '' : `, line ${line}`}: ${message}.`);
  }
}

function placedIn(node: Node): readonly Placed[] {
  const inside = (node.children ?? []).flatMap(placedIn);
  if (!node.type.startsWith('mdxJsx') || !node.name || !/^[A-Z]/.test(node.name)) return inside;
  const attributes = (node.attributes ?? []).flatMap(({ name, value }) =>
    name !== undefined && typeof value === 'string' ? [[name, value] as const] : [],
  );
  const line = node.position?.start.line ?? 1;
  return [{ component: node.name, attributes: Object.fromEntries(attributes), line }, ...inside];
}
