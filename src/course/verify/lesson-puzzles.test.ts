import { expect, it } from 'vitest';
import { readPuzzles } from '../node/read-puzzles';
import { verifyLessonPuzzles, verifyPuzzleIds, verifyStepCount } from './lesson-puzzles';

const puzzles = (await readPuzzles('.', 'neither')).slice(0, 1);
const lesson = { slug: 'first', data: { story: {} }, puzzles };

it('passes a puzzle only with its recorded solution', async () => {
  expect(await verifyLessonPuzzles(lesson)).toMatchObject([{ kind: 'puzzle', verdict: 'passed' }]);
  const unsolved = puzzles.map(({ puzzle }) => ({ puzzle, solution: undefined }));
  expect(await verifyLessonPuzzles({ ...lesson, puzzles: unsolved })).toMatchObject([
    { verdict: 'failed', detail: expect.stringContaining('--record') },
  ]);
});

it.each([0, 4])('rejects a lesson with a story and %i puzzles', async (count) => {
  const [verdict] = await verifyLessonPuzzles({ ...lesson, puzzles: Array(count).fill(puzzles[0]) });
  expect(verdict).toMatchObject({ verdict: 'failed', detail: expect.stringContaining('Export 1 to 3') });
});

it('names the lessons whose puzzles share an id', () => {
  expect(verifyPuzzleIds(lesson, [lesson])).toEqual([]);
  expect(verifyPuzzleIds(lesson, [lesson, { ...lesson, slug: 'second' }])).toMatchObject([
    { verdict: 'failed', detail: expect.stringContaining('first and second') },
  ]);
});

it('allows four to six steps of puzzles and questions', () => {
  const countFailures = (length: number) =>
    verifyStepCount({ ...lesson, data: { story: {}, quiz: Array(length) } }).length;
  expect([2, 3, 5, 6].map(countFailures)).toEqual([1, 0, 0, 1]);
});
