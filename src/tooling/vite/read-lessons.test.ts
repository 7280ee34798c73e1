import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { findMainStatement, parseFrontMatter } from '#/course/node/front-matter';
import { parseStatements } from '#/course/statement';
import { dataFiles, readLessons } from './read-lessons';

const validLines = [
  'title: T',
  'term: Timeouts',
  'summary: P.',
  'takeaways: [One., Two., Three.]',
  'teaser: Come and see.',
  'symptoms: [It hangs]',
  'terms: [{ term: timeout, means: It ends a wait. }]',
];
const createMdx = (lines: string[]) =>
  `---\n${lines.join('\n')}\n---\n\n<Statement kind="Rule" name="Timeout">\n</Statement>\n`;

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
      symptoms: ['It hangs'],
      errors: [],
      terms: [{ term: 'timeout', means: 'It ends a wait.', also: [] }],
    });
  });

  it.each([
    ['no block', 'Words.', /f has no front matter/],
    ['an unknown field', createMdx([...validLines, 'minute: 3']), /f: invalid front matter.*minute/],
    ['a missing field', createMdx(validLines.slice(1)), /title/],
    ['two takeaways', createMdxReplacing(', Three.]', ']'), /takeaways: write exactly three lines/],
    [
      'four takeaways',
      createMdxReplacing('Three.]', 'Three., Four.]'),
      /takeaways: write exactly three lines/,
    ],
    ['a long teaser', createMdxReplacing('Come and see', 'a '.repeat(13)), /teaser: write at most 12 words/],
    ['an empty list of symptoms', createMdxReplacing('It hangs', ''), /symptoms/],
    [
      'an error message without a source',
      createMdx([...validLines, 'errors: [{ system: Go, message: EOF, means: It closed. }]']),
      /errors.0.source/,
    ],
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

  function writeCourse(...slugs: string[]): void {
    const parts = slugs.map((slug) => ({ title: slug, lessons: [slug] }));
    writeFileSync(join(root, 'lessons/course.ts'), `export const parts = ${JSON.stringify(parts)};`);
  }

  it('numbers the lessons in course order, also after one has moved', () => {
    const listLessons = (slug?: string) =>
      readLessons(root, slug).map(({ number, slug }) => `${number} ${slug}`);
    writeLesson('cap');
    writeLesson('raft');
    writeCourse('cap', 'raft');
    expect(listLessons()).toEqual(['1 cap', '2 raft']);
    writeCourse('raft', 'cap');
    expect(listLessons()).toEqual(['1 raft', '2 cap']);
    expect(listLessons('cap')).toEqual(['2 cap']);
  });

  it('numbers all lessons, and marks those of the essentials', () => {
    for (const slug of 'abc') writeLesson(slug);
    const parts = [
      { title: 'One', lessons: ['a', 'b'] },
      { title: 'Two', lessons: ['c'] },
    ];
    const source = `export const parts = ${JSON.stringify(parts)}; export const essentials = ['c', 'a'];`;
    writeFileSync(join(root, 'lessons/course.ts'), source);
    expect(readLessons(root).map(({ number, isEssential }) => `${number} ${isEssential}`)).toEqual([
      '1 true',
      '2 false',
      '3 true',
    ]);
  });

  it('rejects a lesson with a missing file', () => {
    writeLesson('a', 'lesson.ts');
    writeCourse('a');
    expect(() => readLessons(root)).toThrow('lessons/a has no lesson.ts');
  });
});

describe('findMainStatement', () => {
  const parse = (source: string) =>
    findMainStatement(parseStatements(`${source}</Statement>`, 'f'), 'f', [
      { term: 'timeout', means: '', also: [] },
    ]);

  it('skips an extra statement', () => {
    const extra = '<Statement kind="Theorem" name="FLP" isExtra>A</Statement>';
    expect(parse(`${extra}\n<Statement kind="Rule" name="Timeout">B`)).toEqual({
      kind: 'Rule',
      name: 'Timeout',
      anchor: 'the-statement',
      body: 'B',
    });
  });

  it.each([
    ['<Statement kind="Law" name="Timeout">', 'one of these kinds'],
    ['no statement', 'write <Statement kind'],
    ['<Statement name="Timeout">', 'write <Statement kind'],
    ['<Statement kind="Rule" name="Retry">', 'add "Retry" to the terms'],
  ])('rejects %s', (source, message) => {
    expect(() => parse(source)).toThrow(message);
  });
});
