import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectRoot } from '../lint/lint';
import { listPuzzleFiles } from './puzzle-modules';
import { readLessons } from './read-lessons';
import { expandTerms, findDuplicateTerms } from './term-definitions';

const lessons = [
  { folder: 'lessons/a', terms: [{ term: 'saga', means: 'Steps with "undo".', also: [] }] },
  { folder: 'lessons/b', terms: [{ term: 'time to live', means: 'An expiry.', also: ['TTL'] }] },
];

describe('expandTerms', () => {
  it.each([
    ['its text in any case', '<Term>Time to live</Term>', 'Time to live'],
    ['a synonym', '<Term>TTL</Term>', 'TTL'],
    ['its name, which overrides the text', '<Term name="time to live">saga</Term>', 'saga'],
  ])('finds a term by %s, and includes no other definition', (_how, source, text) => {
    const { code, folders } = expandTerms(source, 'f', lessons);
    expect(code).toContain(`href="../../glossary/#time-to-live" definition={"An expiry."}>${text}</Term>`);
    expect(code).not.toContain('Steps');
    expect([...folders]).toEqual(['lessons/b']);
  });

  it('escapes quotes in a definition', () => {
    expect(expandTerms('<Term>saga</Term>', 'f', lessons).code).toContain('{"Steps with \\"undo\\"."}');
  });

  it.each([
    ['an unknown text', '<Term>sagas</Term>', /f, line 2: no lesson defines the term "sagas"/],
    ['an unknown name', '<Term name="epic">saga</Term>', /f, line 2: no lesson defines the term "epic"/],
    ['a definition in the prose', '<Term definition="Steps.">saga</Term>', /f, line 2: .*front matter/],
  ])('rejects %s, and names the location', (_what, source, expectedError) => {
    expect(() => expandTerms(`Text.\n${source}`, 'f', lessons)).toThrow(expectedError);
  });
});

it('reports a term that another lesson lists as a synonym', () => {
  const other = { folder: 'lessons/c', terms: [{ term: 'ttl', means: 'A hop limit.', also: [] }] };
  expect(findDuplicateTerms([...lessons, other])).toEqual([
    '"ttl" is defined in lessons/b and again in lessons/c. Keep one definition.',
  ]);
});

describe('the course', () => {
  const course = readLessons(projectRoot);

  it('defines each term and synonym in exactly one lesson', () => {
    expect(findDuplicateTerms(course)).toEqual([]);
  });

  it('defines every term that a lesson or a puzzle uses', () => {
    for (const { folder, slug } of course) {
      for (const file of [join(projectRoot, folder, 'lesson.mdx'), ...listPuzzleFiles(projectRoot, slug)])
        expect.soft(() => expandTerms(readFileSync(file, 'utf8'), file, course)).not.toThrow();
    }
  });
});
