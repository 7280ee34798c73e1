import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compile, evaluate } from '@mdx-js/mdx';
import type { ReactNode } from 'react';
import * as runtime from 'react/jsx-runtime';
import { renderToStaticMarkup } from 'react-dom/server';
import remarkFrontmatter from 'remark-frontmatter';
import { expect, it } from 'vitest';
import { projectRoot } from '../lint/lint';
import { readLessons } from './read-lessons';
import { expandSnippets, findChangedLines, highlightCode, includeSnippets } from './snippets';

const page = '<Snippet file="a.sql" kind="fix" title="A title" />';

it('includes a file without its preamble', () => {
  expect(expandSnippets(page, () => 'SELECT 0;\n-- ---cut---\nSELECT $1;\n')).toBe(
    '<Snippet file="a.sql" kind="fix" title="A title">\n\n```sql\nSELECT $1;\n```\n\n</Snippet>',
  );
});

it('accepts long lines, and gives each line its level of indentation', async () => {
  const source = expandSnippets(page, () => `SELECT\n    ${'x'.repeat(200)}\n\n  FROM t;`);
  const compiled = String(await compile(source, { rehypePlugins: [highlightCode] }));
  expect([...compiled.matchAll(/"data-indent": "(\d)"/g)].map(([, level]) => level).join('')).toBe('0201');
});

it('highlights with classes, because the CSP forbids inline styles', async () => {
  const source = expandSnippets(page, () => 'SELECT 1;');
  const compiled = String(await compile(source, { rehypePlugins: [highlightCode] }));
  expect(compiled).toMatch(/className: "hljs-keyword",\s+children: "SELECT"/);
  expect(compiled).not.toContain('style');
});

it('finds changed lines regardless of indentation, and none in unrelated code', () => {
  expect(findChangedLines(['a();', 'b();', 'c();'], ['try {', '  a();', '}', 'c();'])).toEqual([[1], [0, 2]]);
  expect(findChangedLines(['a(', ');'], ['b(', ');'])).toEqual([[], []]);
});

it('marks the changed lines of a bug and its fix, also inside a token, and keeps their text', async () => {
  const files: Record<string, string> = { 'a.ts': 'run(`a\nb`);\nend();', 'b.ts': 'run(`a\nc`);\nend();' };
  const source = expandSnippets(
    '<Snippet file="a.ts" kind="bug" title="A" />\n\n<Snippet file="b.ts" kind="fix" title="B" />',
    (file) => files[file] ?? '',
  );
  const { default: render } = await evaluate(source, { ...runtime, rehypePlugins: [highlightCode] });
  const html = renderToStaticMarkup(
    render({ components: { Snippet: ({ children }: { children: ReactNode }) => children } }),
  );
  expect(html).toMatch(/^<div data-part="bug-and-fix"/);
  expect(html.replaceAll(/<(?!\/?mark)[^>]+>| data-indent="\d"/g, '')).toBe(
    'run(`a\n<mark>b`);\n</mark>end();\nrun(`a\n<mark>c`);\n</mark>end();\n',
  );
});

it.each(readLessons(projectRoot))(
  'lesson $slug compiles, and its snippets have a test',
  async ({ folder }) => {
    const directory = join(projectRoot, folder);
    const source = includeSnippets(readFileSync(join(directory, 'lesson.mdx'), 'utf8'), directory);
    await compile(source, { remarkPlugins: [remarkFrontmatter] });
    expect(source.match(/<\/Snippet>/g)?.length, 'tags on one line, with `file` first').toBe(
      source.match(/<Snippet\b/g)?.length,
    );
    expect(source, 'code that can run is not a sketch').not.toMatch(
      /file="[^"]+\.(?:ts|sql)".*evidence="Sketch/,
    );
  },
);
