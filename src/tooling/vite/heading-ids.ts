/** A rehype plugin that gives each heading an ID derived from its text. */

import { getHeadingId } from '../../course/heading-id.ts';

interface Node {
  type: string;
  tagName?: string;
  value?: string;
  properties?: Record<string, unknown>;
  children?: Node[];
}

export function headingIds() {
  return (tree: Node): void => {
    const counts = new Map<string, number>();
    walk(tree, (node) => {
      if (!/^h[2-6]$/.test(node.tagName ?? '') || node.properties?.id) return;
      const base = getHeadingId(getText(node)) || 'section';
      const count = counts.get(base) ?? 0;
      counts.set(base, count + 1);
      const id = count === 0 ? base : `${base}-${count + 1}`;
      // Without the class, a reader view deletes a heading whose ID has a word such as "menu".
      node.properties = { ...node.properties, id, className: ['content'] };
    });
  };
}

function getText(node: Node): string {
  return (node.value ?? '') + (node.children ?? []).map(getText).join('');
}

function walk(node: Node, visit: (node: Node) => void): void {
  visit(node);
  for (const child of node.children ?? []) walk(child, visit);
}
