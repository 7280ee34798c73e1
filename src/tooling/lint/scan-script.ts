import { type ESTree, parseSync, Visitor } from 'vite';
import type { SourceFile } from './rule';

export interface Import {
  readonly specifier: string;
  /** True if the compiler erases it: `import type`, or every name marked `type`. */
  readonly isTypeOnly: boolean;
  readonly isReExport: boolean;
  readonly offset: number;
}

export interface TextSpan {
  readonly text: string;
  readonly offset: number;
}

interface ScanResult {
  /** Static and dynamic imports and re-exports. Computed specifiers are ignored. */
  readonly imports: Import[];
  /** String literals, the fixed parts of template literals, and JSX text. */
  readonly strings: TextSpan[];
}

const cache = new WeakMap<SourceFile, ScanResult>();

/** Parses a JavaScript or TypeScript file once, for all rules. Syntax errors are left to the compiler. */
export function scanScript(file: SourceFile): ScanResult {
  const result = cache.get(file) ?? scan(file);
  cache.set(file, result);
  return result;
}

function scan({ path, text }: SourceFile): ScanResult {
  const imports: Import[] = [];
  const strings: TextSpan[] = [];
  const addImport = ({ value, start }: ESTree.StringLiteral, isTypeOnly: boolean, isReExport = false) => {
    imports.push({ specifier: value, isTypeOnly, isReExport, offset: start });
  };
  new Visitor({
    ImportDeclaration({ source, importKind, specifiers }) {
      const hasOnlyTypes =
        specifiers.length > 0 &&
        specifiers.every((name) => 'importKind' in name && name.importKind === 'type');
      addImport(source, importKind === 'type' || hasOnlyTypes);
    },
    ExportNamedDeclaration({ source, exportKind }) {
      if (source) addImport(source, exportKind === 'type', true);
    },
    ExportAllDeclaration: ({ source, exportKind }) => addImport(source, exportKind === 'type', true),
    ImportExpression({ source }) {
      if (source.type !== 'Literal' || typeof source.value !== 'string') return;
      imports.push({ specifier: source.value, isTypeOnly: false, isReExport: false, offset: source.start });
    },
    Literal({ value, start }) {
      if (typeof value === 'string') strings.push({ text: value, offset: start });
    },
    TemplateElement({ value, start }) {
      strings.push({ text: value.raw, offset: start });
    },
    JSXText({ value, start }) {
      strings.push({ text: value, offset: start });
    },
  }).visit(parseSync(path, text).program);
  return { imports, strings };
}
