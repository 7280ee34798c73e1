import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { verifyPictureGolden } from '#/course/node/golden/picture-golden';
import { loadRawContent, projectRoot } from '#/course/node/load-content';
import { COURSE_FILE, readCourse } from '#/course/node/read-course';
import type { ItemResult } from '#/course/verify/verification-result';
import { createLesson } from './create-lesson';
import { runCli } from './run-cli';

const COURSE = `export const parts = [
  {
    title: 'First',
    lessons: [
      'a',
    ],
  },
  {
    title: 'Second',
    lessons: [
      'b',
    ],
  },
];`;

let root = '';
beforeAll(async () => {
  mkdirSync(`${projectRoot}.cache`, { recursive: true });
  root = mkdtempSync(`${projectRoot}.cache/lessons-`);
  for (const slug of ['a', 'b']) mkdirSync(join(root, 'lessons', slug), { recursive: true });
  writeFileSync(join(root, COURSE_FILE), COURSE);
  await createLesson(root, ['clocks', 'Time is the network’s "lie"', '--after', 'a']);
  await createLesson(root, ['later', "It's later"]);
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

it('adds a lesson after the given one, or else last', () => {
  expect(readCourse(root).parts.map(({ lessons }) => lessons)).toEqual([
    ['a', 'clocks'],
    ['b', 'later'],
  ]);
});

it.each(['clocks', 'later'])(
  'creates %s, which fails verification only on its placeholders',
  async (slug) => {
    const { stdout, exitCode } = await runCli(['verify', slug, '--json'], {
      loadContent: () => loadRawContent(root),
    });
    const results = JSON.parse(stdout) as ItemResult[];
    const [placeholders, others] = [true, false].map((isPlaceholder) =>
      results.filter((v) => (v.kind === 'placeholder') === isPlaceholder),
    );
    expect(exitCode).toBe(1);
    expect(verifyPictureGolden(root, slug, results).verdict).toBe('passed');
    expect(new Set(placeholders?.map((v) => v.id.split(':')[0]))).toEqual(
      new Set(['lesson.mdx', 'scenario.ts', 'lesson.ts', 'pictures.ts', 'puzzles.ts', 'timeline.ts']),
    );
    expect(others?.filter((v) => v.verdict !== 'passed')).toEqual([]);
    expect(others?.filter((v) => v.kind === 'picture')).toHaveLength(1);
    expect(others?.filter((v) => v.kind === 'puzzle')).toHaveLength(2);
    expect([...new Set(others?.map((v) => v.lesson))]).toEqual([slug]);
  },
);

it('writes valid front matter for a title with quotes', () => {
  const page = readFileSync(join(root, 'lessons/clocks/lesson.mdx'), 'utf8');
  const frontMatter = parse(/^---\n([\s\S]*?)\n---/.exec(page)?.[1] ?? '') as Record<string, unknown>;
  expect(Object.keys(frontMatter)).toEqual([
    'title',
    'term',
    'summary',
    'takeaways',
    'teaser',
    'symptoms',
    'terms',
  ]);
  expect(frontMatter.title).toBe('Time is the network’s "lie"');
});

it('writes formatted files, with short lines and minimal escaping', () => {
  const files = ['scenario', 'lesson', 'pictures', 'puzzles'];
  const texts = files.map((file) => readFileSync(join(root, 'lessons/later', `${file}.ts`), 'utf8'));
  expect(Math.max(...texts.flatMap((text) => text.split('\n').map((line) => line.length)))).toBeLessThan(111);
  expect(texts[0]).toContain(`title: "It's later",`);
});

it.each([
  [[], /a slug and a title/],
  [['other'], /a slug and a title/],
  [['Clocks', 'T'], /lower-case letters/],
  [['../out', 'T'], /lower-case letters/],
  [['clocks', 'Again'], /called clocks already/],
  [['other', ' '], /1 to 40 characters/],
  [['other', 'T', '--after', 'c'], /no lesson called c/],
  [['other', 'T', '--seed', '1'], /unknown option '--seed'/],
])('rejects %j', async (argv, expected) => {
  await expect(createLesson(root, argv)).rejects.toThrow(expected);
});
