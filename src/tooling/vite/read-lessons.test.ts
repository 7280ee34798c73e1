import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { dataFiles, parseFrontMatter, readLessons } from './read-lessons';

const validLines = [
  'title: T',
  'term: Timeouts',
  'summary: P.',
  'takeaways: [One., Two., Three.]',
  'teaser: Come and see.',
  'part: 0',
  'symptoms: [It hangs]',
  'terms: [{ term: timeout, means: It ends a wait. }]',
];
const createMdx = (lines: string[]) => `---\n${lines.join('\n')}\n---\n\nWords.\n`;

const createMdxReplacing = (from: string | RegExp, to: string) =>
  createMdx(validLines.map((line) => line.replace(from, to)));

describe('parseFrontMatter', () => {
  it('parses valid front matter', () => {
    expect(parseFrontMatter(createMdx(validLines), 'f')).toEqual({
      title: 'T',
      term: 'Timeouts',
      summary: 'P.',
      takeaways: ['One.', 'Two.', 'Three.'],
      teaser: 'Come and see.',
      part: 0,
      symptoms: ['It hangs'],
      terms: [{ term: 'timeout', means: 'It ends a wait.', also: [] }],
    });
  });

  it.each([
    ['no block', 'Words.', /f has no front matter/],
    ['an unknown field', createMdx([...validLines, 'minute: 3']), /f: invalid front matter.*minute/],
    ['a missing field', createMdx(validLines.slice(1)), /title/],
    ['an unknown part', createMdxReplacing('part: 0', 'part: 8'), /part/],
    ['two takeaways', createMdxReplacing(', Three.]', ']'), /takeaways: write exactly three lines/],
    [
      'four takeaways',
      createMdxReplacing('Three.]', 'Three., Four.]'),
      /takeaways: write exactly three lines/,
    ],
    ['a long teaser', createMdxReplacing('Come and see', 'a '.repeat(13)), /teaser: write at most 12 words/],
    ['an empty list of symptoms', createMdxReplacing('It hangs', ''), /symptoms/],
    ['an empty list of terms', createMdxReplacing(/terms:.*/, 'terms: []'), /terms/],
  ])('rejects %s, and names the location', (_what, source, expectedError) => {
    expect(() => parseFrontMatter(source, 'f')).toThrow(expectedError);
  });
});

describe('readLessons', () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'lessons-'));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  function writeLesson(folder: string, omittedFile?: string): void {
    mkdirSync(join(root, 'lessons', folder), { recursive: true });
    for (const file of ['lesson.mdx', ...dataFiles.map((name) => `${name}.ts`)]) {
      if (file !== omittedFile) writeFileSync(join(root, 'lessons', folder, file), createMdx(validLines));
    }
  }

  it('lists lessons in order, with the number and slug from the folder name', () => {
    writeLesson('10-cap');
    writeLesson('02-network-is-reliable');
    expect(readLessons(root).map(({ number, slug }) => [number, slug])).toEqual([
      [2, 'network-is-reliable'],
      [10, 'cap'],
    ]);
  });

  it('returns an empty list if there is no lessons folder', () => {
    expect(readLessons(root)).toEqual([]);
  });

  it('rejects a folder without a number, a duplicate number and a missing file', () => {
    writeLesson('cap');
    expect(() => readLessons(root)).toThrow(/lessons\/cap: name a lesson's folder/);
    rmSync(join(root, 'lessons'), { recursive: true });
    writeLesson('01-a');
    writeLesson('01-b');
    expect(() => readLessons(root)).toThrow(/01-b and lessons\/01-a share/);
    rmSync(join(root, 'lessons'), { recursive: true });
    writeLesson('01-a', 'lesson.ts');
    expect(() => readLessons(root)).toThrow(/lessons\/01-a has no lesson.ts/);
  });
});
