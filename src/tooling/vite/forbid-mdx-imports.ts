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
    const code = tree.children?.find((node) => node.type === 'mdxjsEsm');
    if (code === undefined) return;
    const location = `${file.path ?? 'A lesson'}, line ${code.position?.start.line ?? '?'}`;
    throw new Error(
      `${location}: a lesson's page imports and exports nothing. Put data in scenario.ts or lesson.ts.`,
    );
  };
}
