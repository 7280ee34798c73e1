import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { dataFiles, parseFrontMatter, readLessons } from './front-matter';

const right = [
  'title: T',
  'term: Timeouts',
  'point: P.',
  'say: [One., Two., Three.]',
  'next: Come and see.',
  'part: 0',
  'terms: [{ term: timeout, means: It ends a wait. }]',
];
const page = (lines: string[]) => `---\n${lines.join('\n')}\n---\n\nWords.\n`;

const changed = (from: string | RegExp, to: string) => page(right.map((line) => line.replace(from, to)));

describe('parseFrontMatter', () => {
  it('reads a block that is right', () => {
    expect(parseFrontMatter(page(right), 'f')).toEqual({
      title: 'T',
      term: 'Timeouts',
      point: 'P.',
      say: ['One.', 'Two.', 'Three.'],
      next: 'Come and see.',
      part: 0,
      terms: [{ term: 'timeout', means: 'It ends a wait.', also: [] }],
    });
  });

  it.each([
    ['no block', 'Words.', /f has no front matter/],
    ['a word too many', page([...right, 'minute: 3']), /f: its front matter is not right.*minute/],
    ['a word too few', page(right.slice(1)), /title/],
    ['a part that is not there', changed('part: 0', 'part: 8'), /part/],
    ['two lines to say', changed(', Three.]', ']'), /say: write exactly three lines/],
    ['four lines to say', changed('Three.]', 'Three., Four.]'), /say: write exactly three lines/],
    ['a long invitation', changed('Come and see', 'a '.repeat(13)), /next: write at most 12 words/],
    ['a lesson that introduces nothing', changed(/terms:.*/, 'terms: []'), /terms/],
  ])('refuses %s, and says where', (_what, source, said) => {
    expect(() => parseFrontMatter(source, 'f')).toThrow(said);
  });
});

describe('readLessons', () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'lessons-'));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  function lesson(folder: string, without?: string): void {
    mkdirSync(join(root, 'lessons', folder), { recursive: true });
    for (const file of ['lesson.mdx', ...dataFiles.map((name) => `${name}.ts`)]) {
      if (file !== without) writeFileSync(join(root, 'lessons', folder, file), page(right));
    }
  }

  it('lists the folders in order, with the number and the slug of their names', () => {
    lesson('10-cap');
    lesson('02-network-is-reliable');
    expect(readLessons(root).map(({ number, slug }) => [number, slug])).toEqual([
      [2, 'network-is-reliable'],
      [10, 'cap'],
    ]);
  });

  it('finds none where there are none', () => {
    expect(readLessons(root)).toEqual([]);
  });

  it('refuses a folder without a number, a number used twice, and a file that is missing', () => {
    lesson('cap');
    expect(() => readLessons(root)).toThrow(/lessons\/cap: name a lesson's folder/);
    rmSync(join(root, 'lessons'), { recursive: true });
    lesson('01-a');
    lesson('01-b');
    expect(() => readLessons(root)).toThrow(/01-b and lessons\/01-a share/);
    rmSync(join(root, 'lessons'), { recursive: true });
    lesson('01-a', 'lesson.ts');
    expect(() => readLessons(root)).toThrow(/lessons\/01-a has no lesson.ts/);
  });
});
