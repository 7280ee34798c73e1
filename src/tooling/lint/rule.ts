/** Types and helpers for the lint rules that Biome and knip cannot express. */

export interface SourceFile {
  /** Relative to the project root, with forward slashes. */
  readonly path: string;
  /** Empty for binary files. */
  readonly text: string;
}

export interface Violation {
  readonly path: string;
  /** 1-based. Omitted if the violation concerns the whole file. */
  readonly line?: number;
  readonly message: string;
}

/** A small project on which a rule is tested. */
interface Example {
  readonly title: string;
  readonly files: readonly SourceFile[];
}

export interface Rule {
  readonly name: string;
  /** How to fix a violation. Completes the sentence "Fix: …". */
  readonly fix: string;
  readonly check: (files: readonly SourceFile[]) => Violation[];
  /** Examples that must fail. The type requires one, so that a rule cannot silently stop matching. */
  readonly invalid: readonly [Example, ...Example[]];
  readonly valid: readonly [Example, ...Example[]];
}

/** Creates an example with a single file. */
export function example(title: string, path: string, text = ''): Example {
  return { title, files: [{ path, text }] };
}

/** Returns the 1-based line of the character at `offset`. */
export const getLineNumber = (text: string, offset: number): number =>
  text.slice(0, offset).split('\n').length;

/** Replaces every character except line breaks with a space, which preserves offsets and line numbers. */
export const blankOut = (text: string): string => text.replace(/[^\n]/g, ' ');

export const blankCodeFences = (markdown: string): string =>
  markdown.replace(/^(```|~~~)[\s\S]*?^\1/gm, blankOut);

/** Blanks out fenced and inline code. */
export const blankCode = (markdown: string): string =>
  blankCodeFences(markdown).replace(/`[^`\n]*`/g, blankOut);

export const isScript = (path: string) => /\.(?:ts|tsx|mjs)$/.test(path);
export const isMarkdown = (path: string) => /\.mdx?$/.test(path);
export const isTest = (path: string) => /\.(?:test|spec)\.tsx?$/.test(path);
export const isFixture = (path: string) => /\.fixture\.tsx?$/.test(path);
/** The rules quote what they ban, so most of them skip their own folder. */
export const isLintSource = (path: string) => path.startsWith('src/tooling/lint/');
