import { expect, it } from 'vitest';
import { mergeLessons } from './merge-progress';
import { emptyLessonProgress, type LessonProgress } from './progress';
import { emptyPuzzleProgress, mergePuzzles, type PuzzleProgress } from './puzzle-progress';

const withQuestion = (responses: string[], hints: number, isFinished: boolean) => ({
  questions: { q: { responses, hints, isFinished } },
});

it.each<[string, Partial<LessonProgress>, Partial<LessonProgress>, Partial<LessonProgress>]>([
  [
    'the first completion',
    { finishedOn: '2026-03-09' },
    { finishedOn: '2026-03-02' },
    { finishedOn: '2026-03-02' },
  ],
  ['its completion', { isDone: true }, { isIntroTouched: true }, { isDone: true, isIntroTouched: true }],
  [
    'the longer responses and the most hints',
    withQuestion(['a'], 2, false),
    withQuestion(['a', 'b'], 1, true),
    withQuestion(['a', 'b'], 2, true),
  ],
  [
    'the best mark and the last day with help',
    { credits: { q: { mark: 'unaided', aidedOn: '2026-03-02' } } },
    { credits: { q: { mark: 'revisit', aidedOn: '2026-03-09' } } },
    { credits: { q: { mark: 'unaided', aidedOn: '2026-03-09' } } },
  ],
])('a lesson keeps %s, in either order', (_, one, other, merged) => {
  const a = { ...emptyLessonProgress, ...one };
  const b = { ...emptyLessonProgress, ...other };
  expect([mergeLessons(a, b), mergeLessons(b, a)]).toMatchObject([merged, merged]);
});

it.each<[string, Partial<PuzzleProgress>, Partial<PuzzleProgress>]>([
  ['that it was given up', { hasGivenUp: true }, { movedAtMs: 9 }],
  ['the help of its first attempt', { firstAttempt: { hints: 2, isUnaided: false } }, { restarts: 1 }],
  [
    'a new attempt without the old help',
    { restarts: 1, hints: 0, hasGivenUp: undefined },
    { hints: 2, hasGivenUp: true, movedAtMs: 9 },
  ],
])('a puzzle keeps %s, in either order', (_, kept, other) => {
  const a = { ...emptyPuzzleProgress, ...kept };
  const b = { ...emptyPuzzleProgress, ...other };
  expect([mergePuzzles(a, b), mergePuzzles(b, a)]).toMatchObject([kept, kept]);
});
