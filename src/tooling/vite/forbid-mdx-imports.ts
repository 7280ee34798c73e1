/** A remark plugin that rejects `import` and `export` in a lesson's MDX, with an explanatory error. */
interface Node {
  type: string;
  position?: { start: { line: number } };
  children?: Node[];
}

interface File {
  path?: string;
}

export function forbidMdxImports() {
  return (tree: Node, file: File): void => {
    const esmNode = tree.children?.find((node) => node.type === 'mdxjsEsm');
    if (esmNode === undefined) return;
    const location = `${file.path ?? 'A lesson'}, line ${esmNode.position?.start.line ?? '?'}`;
    throw new Error(
      `${location}: a lesson's MDX must not contain import or export. Put data in scenario.ts or lesson.ts.`,
    );
  };
}
