/** Rules that search the raw text of files, including comments, for a pattern. */

import { example, getLineNumber, isLintSource, isScript, type Rule } from './rule';

/** Creates a check that reports every match of the global `pattern` in the files that `appliesTo` selects. */
function forbid(pattern: RegExp, appliesTo: (path: string) => boolean = () => true): Rule['check'] {
  return (files) =>
    files
      .filter(({ path }) => !isLintSource(path) && appliesTo(path))
      .flatMap(({ path, text }) =>
        [...text.matchAll(pattern)].map((match) => ({
          path,
          line: getLineNumber(text, match.index),
          message: `Found "${match[0].trim()}".`,
        })),
      );
}

const machinePaths: Rule = {
  name: 'no machine-specific paths',
  fix: 'use a path relative to the project root, or os.tmpdir() or os.homedir()',
  check: forbid(
    /(?<![\w.:/-])\/(?:work|root|home|Users|tmp)\/[\w.]|\b[A-Z]:\\Users\\|\.library\b|\bfarm-\w+|(?:^|[\s"'`(])\.\.\/shared\b/gm,
    (path) => path !== 'package-lock.json',
  ),
  invalid: [
    example('a home directory', 'README.md', 'Look into /home/ada/faultline first.'),
    example('a temporary directory', 'e2e/a.mjs', "const out = '/tmp/report.json';"),
    example('a home directory on Windows', 'README.md', 'C:\\Users\\ada'),
  ],
  valid: [
    example('a path in the project', 'README.md', 'Look into src/engine/sim first.'),
    example('a URL', 'README.md', 'See https://example.org/home/ada.'),
  ],
};

const todoComments: Rule = {
  name: 'no TODO comments',
  fix: 'open an issue, or document the limitation',
  check: forbid(/\b(?:TODO|FIXME|XXX|HACK)\b/g),
  invalid: [example('a TODO', 'src/engine/sim/a.ts', '// TODO: bandwidth')],
  valid: [example('a documented limitation', 'src/engine/sim/a.ts', '// Does not model bandwidth.')],
};

const typeSuppressions: Rule = {
  name: 'no unexplained type suppressions',
  fix: 'fix the type error, or write the reason after @ts-expect-error',
  check: forbid(/@ts-nocheck|@ts-expect-error\s*$/gm, isScript),
  invalid: [
    example('a whole file', 'src/engine/sim/a.ts', '// @ts-nocheck'),
    example('a missing reason', 'src/engine/sim/a.ts', '// @ts-expect-error\nconst a = b;'),
  ],
  valid: [
    example(
      'a reason',
      'src/engine/sim/a.ts',
      '// @ts-expect-error the input is invalid on purpose\nconst a = b;',
    ),
  ],
};

/** Each change inside the element with `:has()` then restyles all parts of the page, and a stage changes all the time. */
const costlyHasRules: Rule = {
  name: 'no :has() before a data-part',
  fix: 'end the selector in a class, or let the component set a class instead of :has()',
  check: forbid(/:has\([^{};]*\[data-part[^{};]*\{/g, (path) => path.endsWith('.css')),
  invalid: [
    example('a part after it', 'src/web/a.css', 'body:has(.page) [data-part="header"] {\n}'),
    example('a part in it', 'src/web/a.css', '.frame:has([data-part="meter"]) {\n}'),
  ],
  valid: [example('a child with a class', 'src/web/a.css', '.trial:has(> .caption) {\n}')],
};

/** The Content Security Policy blocks inline styles. Biome checks components, but cannot read MDX. */
const mdxInlineStyles: Rule = {
  name: 'no inline styles in lesson pages',
  fix: 'use a class or an SVG attribute',
  check: forbid(/\bstyle=[{"]/g, (path) => path.endsWith('.mdx')),
  invalid: [example('a style attribute', 'lessons/a/lesson.mdx', '<p style={{ opacity: 0.5 }} />')],
  valid: [example('an SVG attribute', 'lessons/a/lesson.mdx', '<g opacity={0.5} />')],
};

/**
 * Chromium treats all that follows a `:has()`, in any rule, as one set. If that set can match any element, a change
 * to the DOM restyles the whole page, which takes 20 times as long in a lesson.
 */
const universalAfterHas: Rule = {
  name: 'no universal selector after :has()',
  fix: 'name a class in each part of the selector that follows it',
  check: forbid(/:has\((?:[^()]|\([^()]*\))*\)[^,{(\n]* (?:\*|:(?!is|where|global)[\w-]+)/g, (path) =>
    path.endsWith('.css'),
  ),
  invalid: [
    example('any first child', 'src/web/a.css', '.bar:has(li:nth-child(7)) .start > :first-child {}'),
    example('any element', 'src/web/a.css', '.bar:has(li) * {}'),
  ],
  valid: [
    example('a class', 'src/web/a.css', '.bar:has(li) .start > .logo:first-child {}'),
    example('inside :has()', 'src/web/a.css', '.tracks:has(> :nth-child(3)) > .row {}'),
  ],
};

const liveRegions: Rule = {
  name: 'no live region but the announcer',
  fix: 'use Status, useAnnouncement or announce from web/ui',
  check: forbid(/\brole="(?:status|alert)"|\baria-live=(?!"off")|<output\b/g, (path) =>
    path.endsWith('.tsx'),
  ),
  invalid: [
    example('a status', 'src/web/A.tsx', '<p role="status" />'),
    example('a live region', 'src/web/A.tsx', '<p aria-live={politeness} />'),
    example('an output, which is a status', 'src/web/A.tsx', '<output />'),
  ],
  valid: [example('a silent log', 'src/web/A.tsx', '<div role="log" aria-live="off" />')],
};

export const textRules: readonly Rule[] = [
  machinePaths,
  todoComments,
  typeSuppressions,
  costlyHasRules,
  mdxInlineStyles,
  universalAfterHas,
  liveRegions,
];
