/** Checks links in Markdown and MDX. External links are not fetched, because tests use no network. */

import { posix } from 'node:path';
import {
  BUG_AND_FIX_HEADING,
  getExplanationAnchor,
  getHeadingId,
  getPuzzleAnchor,
  PLAYGROUND_ANCHOR,
  TAKEAWAYS_HEADING,
} from '../../course/heading-id';
import { listPlacedIds } from '../../course/puzzles/placed-puzzles';
import { parseStatements } from '../../course/statement';
import { PAGE_PATHS } from '../../web/router/route';
import {
  blankCode,
  blankCodeFences,
  example,
  getLineNumber,
  isLintSource,
  isMarkdown,
  type Rule,
  type SourceFile,
  type Violation,
} from './rule';

/** Inline links, HTML attributes and link definitions. The first group is the target. */
const LINK_PATTERNS = [
  /\]\(\s*<?([^\s()<>]+(?:\([^\s()]*\)[^\s()]*)?)>?(?:\s+"[^"]*")?\s*\)/g,
  /\b(?:href|src)="([^"]+)"/g,
  /^\[[^\]]+\]:\s*(\S+)/gm,
];

/** The ids that a lesson's components add to its page. */
const COMPONENT_IDS = {
  Playground: [PLAYGROUND_ANCHOR],
  Recap: [BUG_AND_FIX_HEADING, TAKEAWAYS_HEADING].map(getHeadingId),
  InProduction: ['in-production'],
};

function slugify(heading: string): string {
  return heading
    .replace(/[`*_]|\[([^\]]*)\]\([^)]*\)/g, '$1')
    .trim()
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .replace(/\s/g, '-');
}

function findAnchors({ path, text }: SourceFile): Set<string> {
  const prose = blankCodeFences(text);
  const anchors = new Set(parseStatements(prose, path).map(({ anchor }) => anchor));
  for (const [component, ids] of Object.entries(COMPONENT_IDS))
    if (prose.includes(`<${component}`)) for (const id of ids) anchors.add(id);
  for (const [, title = ''] of prose.matchAll(/<SetUp title="([^"]+)"/g)) anchors.add(getHeadingId(title));
  for (const [, heading = ''] of prose.matchAll(/^#{1,6}\s+(.+?)\s*#*$/gm)) {
    const slug = slugify(heading);
    let anchor = slug;
    for (let suffix = 1; anchors.has(anchor); suffix++) anchor = `${slug}-${suffix}`;
    anchors.add(anchor);
  }
  for (const [, id = ''] of prose.matchAll(/(?<!<Puzzle )\bid="([^"]+)"/g)) anchors.add(id);
  for (const id of listPlacedIds(prose)) anchors.add(getPuzzleAnchor(id)).add(getExplanationAnchor(id));
  return anchors;
}

/** Returns why the link is broken, or null. */
function checkLink(file: SourceFile, target: string, files: readonly SourceFile[]): string | null {
  if (/^(?:https:|mailto:)/.test(target)) return null;
  if (/^[a-z][a-z+.-]*:/i.test(target)) return `${target} is not https.`;
  const [path = '', anchor = ''] = target.split('#');
  if (path === '') return findAnchors(file).has(anchor) ? null : `There is no heading for #${anchor}.`;

  if (path.startsWith('/')) {
    if (!file.path.endsWith('.mdx')) return `${target} is absolute, which works only in lesson pages.`;
    const slugs = files.flatMap((other) => /^lessons\/([^/]+)\/lesson\.mdx$/.exec(other.path)?.[1] ?? []);
    const routes = [
      ...Object.values(PAGE_PATHS).map((pagePath) => `/${pagePath}`),
      ...slugs.map((slug) => `/learn/${slug}/`),
    ];
    return routes.includes(path.endsWith('/') ? path : `${path}/`)
      ? null
      : `The course has no page ${path}. Links to side tools go in SIDE_TOOLS.`;
  }

  const resolvedPath = posix.join(posix.dirname(file.path), path).replace(/\/$/, '');
  const targetFile = files.find((other) => other.path === resolvedPath);
  const isFolder = files.some((other) => other.path.startsWith(`${resolvedPath}/`));
  if (!targetFile && !isFolder) return `There is no file ${resolvedPath}.`;
  if (anchor && targetFile?.path.endsWith('.md') && !findAnchors(targetFile).has(anchor)) {
    return `${resolvedPath} has no heading for #${anchor}.`;
  }
  return null;
}

function findBrokenLinks(files: readonly SourceFile[]): Violation[] {
  return files
    .filter(({ path }) => isMarkdown(path) && !isLintSource(path))
    .flatMap((file) => {
      const prose = blankCode(file.text);
      return LINK_PATTERNS.flatMap((pattern) => [...prose.matchAll(pattern)]).flatMap((match) => {
        const message = checkLink(file, match[1] ?? '', files);
        return message ? { path: file.path, line: getLineNumber(file.text, match.index), message } : [];
      });
    });
}

export const linkRule: Rule = {
  name: 'no broken links',
  fix: 'link to an existing file, heading or lesson, or to an https URL',
  check: findBrokenLinks,
  invalid: [
    example('a missing file', 'README.md', 'See [the simulator](src/engine/sim/README.md).'),
    example('a missing heading', 'README.md', '# Start\n\nSee [below](#finish).'),
    example('a missing lesson', 'lessons/a/lesson.mdx', 'Next: [clocks](/learn/clocks/).'),
    example('a side tool', 'lessons/a/lesson.mdx', 'Next: [the history checker](/history/).'),
    example('an http URL', 'README.md', 'See [Lamport](http://lamport.org).'),
    example('a missing image', 'README.md', '![The figure](public/nowhere.png)'),
  ],
  valid: [
    example('a heading', 'README.md', '# Start here\n\nSee [above](#start-here).'),
    example('an https URL', 'README.md', 'See [Lamport](https://lamport.org/).'),
    example('a link in a code span', 'README.md', 'Write `[text](target.md)`.'),
    {
      title: 'a folder, and a heading in another file',
      files: [
        { path: 'README.md', text: 'See [time](src/engine/sim/README.md#virtual-time), [src](src/).' },
        { path: 'src/engine/sim/README.md', text: '# Simulator\n\n## Virtual time\n' },
      ],
    },
    example(
      'a puzzle',
      'lessons/a/lesson.mdx',
      '<Puzzle id="b" /> [Play](#puzzle-b), [read](#explanation-b).',
    ),
    example('a set-up', 'lessons/a/lesson.mdx', '<SetUp title="Pay twice"> [Play](#pay-twice).'),
    example('a lesson', 'lessons/a/lesson.mdx', 'Again: [the start](/learn/a/).'),
  ],
};
