/** Includes the files of a lesson's `production` folder in its page, and highlights code at build time. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { diffArrays } from 'diff';
import type { Plugin } from 'vite';
import { addSnippetEvidence } from './snippet-evidence.ts';

/** Everything up to a comment line with this marker is left off the page: imports, types and set-up. */
const HIDDEN_PREAMBLE = /^[\s\S]*---cut---.*\n/;

const SNIPPET = /^(<Snippet file="([^"]+)".*?)\s*\/>/gm;
const BUG_AND_FIX =
  /^(<Snippet file="([^"]+)" kind="bug".*?)\s*\/>\s+(<Snippet file="([^"]+)" kind="fix".*?)\s*\/>/gm;

/**
 * Returns the indexes of the lines that only the bug has, and of those that only the fix has. Indentation is
 * ignored. Both are empty if the two share no more than punctuation, because marking every line says nothing.
 */
export function findChangedLines(bug: readonly string[], fix: readonly string[]): [number[], number[]] {
  // A function's closing brace keeps its own key, so that it can't match the brace of an inner block.
  const toKey = (line: string) => (line === '}' ? line : ` ${line.trim()}`);
  const changes = diffArrays(bug.map(toKey), fix.map(toKey));
  const isRelated = changes.some(
    ({ added, removed, value }) => !added && !removed && /\w/.test(value.join('')),
  );
  if (!isRelated) return [[], []];
  const listIndexes = (own: 'added' | 'removed', other: 'added' | 'removed') =>
    changes
      .filter((change) => !change[other])
      .flatMap((change) => change.value.map(() => change[own]))
      .flatMap((isChanged, i) => (isChanged ? [i] : []));
  return [listIndexes('removed', 'added'), listIndexes('added', 'removed')];
}

/**
 * Gives each `<Snippet file="…" />` in an MDX source its file as a fenced code block. A bug that is directly
 * followed by its fix is wrapped with it, and each block lists its changed lines after its language.
 * @param readSnippet Returns the text of a file in the lesson's `production` folder.
 */
export function expandSnippets(mdxSource: string, readSnippet: (file: string) => string): string {
  const readLines = (file: string): string[] =>
    readSnippet(file).replaceAll('\r\n', '\n').replace(HIDDEN_PREAMBLE, '').trim().split('\n');
  const format = (
    openingTag: string,
    file: string,
    lines: readonly string[],
    changed: readonly number[] = [],
  ) => {
    const info = [extname(file).slice(1), ...changed].join(' ');
    return `${openingTag}>\n\n\`\`\`${info}\n${lines.join('\n')}\n\`\`\`\n\n</Snippet>`;
  };
  return mdxSource
    .replace(BUG_AND_FIX, (_, bugTag: string, bugFile: string, fixTag: string, fixFile: string) => {
      const [bug, fix] = [readLines(bugFile), readLines(fixFile)];
      const [removed, added] = findChangedLines(bug, fix);
      return [
        '<div data-part="bug-and-fix" data-wide="">',
        format(bugTag, bugFile, bug, removed),
        format(fixTag, fixFile, fix, added),
        '</div>',
      ].join('\n\n');
    })
    .replace(SNIPPET, (_, openingTag: string, file: string) => format(openingTag, file, readLines(file)));
}

/**
 * Labels and expands the snippets of the lesson in `lessonFolder`.
 * @param onRead Gets the path of each file that the result depends on.
 */
export function includeSnippets(
  mdxSource: string,
  lessonFolder: string,
  onRead?: (path: string) => void,
): string {
  const folder = join(lessonFolder, 'production');
  const read = (file: string) => {
    onRead?.(join(folder, file));
    return readFileSync(join(folder, file), 'utf8');
  };
  const files = (existsSync(folder) ? readdirSync(folder).sort() : []).map((file) => [file, read(file)]);
  return expandSnippets(
    addSnippetEvidence(mdxSource, basename(lessonFolder), Object.fromEntries(files)),
    read,
  );
}

/** Expands snippets. Must come before the MDX plugin. */
export function snippets(): Plugin {
  return {
    name: 'faultline:snippets',
    enforce: 'pre',
    transform: {
      filter: { id: /lesson\.mdx$/ },
      handler(source, id) {
        const code = includeSnippets(source, dirname(id), (path) => this.addWatchFile(path));
        return { code, map: null };
      },
    },
  };
}

interface Node {
  type: string;
  tagName?: string;
  value?: string;
  /** `meta` is the text after the language of a fenced block. */
  data?: { meta?: string | null };
  properties?: { className?: unknown; dataIndent?: number };
  children?: Node[];
}

const findCodeElements = (node: Node): Node[] =>
  node.tagName === 'code' ? [node] : (node.children ?? []).flatMap(findCodeElements);

let highlighter: ReturnType<typeof loadHighlighter> | undefined;

/** Loaded on demand, because every run of Vitest imports this file too. */
async function loadHighlighter() {
  const { common, createLowlight } = await import('lowlight');
  return createLowlight(common);
}

/** Splits nodes after each line break. A token that spans lines is repeated in each. */
function splitLines(nodes: readonly Node[]): Node[][] {
  const lines: Node[][] = [[]];
  for (const node of nodes) {
    const parts = node.children
      ? splitLines(node.children).map((children) => ({ ...node, children }))
      : (node.value ?? '')
          .split('\n')
          .map((text, i, all) => ({ ...node, value: i < all.length - 1 ? `${text}\n` : text }));
    for (const [i, part] of parts.entries()) {
      if (i > 0) lines.push([]);
      lines.at(-1)?.push(part);
    }
  }
  return lines;
}

/** `base.css` has a rule for each level up to this one. */
const MAX_INDENT_LEVEL = 4;

/** Gives each line an element with its level of indentation, under which a long line can then wrap. */
function wrapLines(nodes: readonly Node[], source: string, markedIndexes: readonly number[]): Node[] {
  const lines = splitLines(nodes);
  return source
    .trimEnd()
    .split('\n')
    .map((text, i) => ({
      type: 'element',
      tagName: markedIndexes.includes(i) ? 'mark' : 'span',
      properties: { dataIndent: Math.min(MAX_INDENT_LEVEL, Math.ceil(text.search(/\S|$/) / 2)) },
      children: lines[i] ?? [],
    }));
}

/**
 * A rehype plugin that gives the tokens of fenced code highlight.js classes, which `base.css` colours, and
 * wraps the lines that `expandSnippets` has listed in `<mark>`.
 */
export function highlightCode() {
  return async (tree: Node): Promise<void> => {
    for (const code of findCodeElements(tree)) {
      const language = /^language-(.+)/.exec(String(code.properties?.className))?.[1];
      if (!language) continue;
      highlighter ??= loadHighlighter();
      const lowlight = await highlighter;
      const source = code.children?.[0]?.value ?? '';
      if (lowlight.registered(language))
        code.children = lowlight.highlight(language, source).children as Node[];
      code.children = wrapLines(code.children ?? [], source, code.data?.meta?.split(' ').map(Number) ?? []);
    }
  };
}
