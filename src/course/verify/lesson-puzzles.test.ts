import { expect, it } from 'vitest';
import { readPuzzles } from '../node/read-puzzles';
import type { Playground } from '../playground/playground';
import { verifyLessonPuzzles, verifyPuzzleIds } from './lesson-puzzles';

const puzzles = (await readPuzzles('.', 'neither')).slice(0, 1);
const lesson = { slug: 'first', data: {}, puzzles };

it('passes a puzzle only with its recorded solution', async () => {
  expect(await verifyLessonPuzzles(lesson)).toMatchObject([{ kind: 'puzzle', verdict: 'passed' }]);
  const unsolved = puzzles.map(({ puzzle }) => ({ puzzle, solution: undefined }));
  expect(await verifyLessonPuzzles({ ...lesson, puzzles: unsolved })).toMatchObject([
    { verdict: 'failed', detail: expect.stringContaining('--record') },
  ]);
});

it('names the lessons whose puzzles share an id', () => {
  expect(verifyPuzzleIds(lesson, [lesson])).toEqual([]);
  expect(verifyPuzzleIds(lesson, [lesson, { ...lesson, slug: 'second' }])).toMatchObject([
    { verdict: 'failed', detail: expect.stringContaining('lessons/first and lessons/second') },
  ]);
});

it('fails a playground whose solution doesn’t complete its step', async () => {
  const { default: bank }: { default: Playground } = await import(
    `${process.cwd()}/lessons/cap/playground.ts`
  );
  const playground = {
    ...bank,
    steps: bank.steps.map((goal, i) => (i === 0 ? { ...goal, solution: [] } : goal)),
  };
  expect(await verifyLessonPuzzles({ slug: 'cap', data: {}, puzzles: [], playground })).toMatchObject([
    { id: 'playground', verdict: 'failed', detail: expect.stringContaining('fails from') },
  ]);
});
