import { expect, it } from 'vitest';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { isUnaided, type SavedPlay } from './solution';

it.each<[string, string, Partial<SavedPlay>, boolean]>([
  ['neither', 'pay-twice', { moves: ['wait', 'wait'] }, true],
  ['neither', 'pay-twice', { hints: 1 }, false],
  ['neither', 'pay-twice', { hasGivenUp: true }, false],
  ['neither', 'exactly-once', { prediction: 'impossible', hints: 1 }, true],
  ['neither', 'exactly-once', { prediction: 'possible' }, false],
  ['split-brain', 'distrust-the-lock', { moves: ['compare'] }, true],
  ['split-brain', 'distrust-the-lock', { moves: ['compare'], hints: 1 }, false],
  ['split-brain', 'distrust-the-lock', { moves: ['check', 'compare'] }, true],
])('tells whether %s/%s with %j is unaided', async (lesson, id, play, expected) => {
  expect(isUnaided(await loadCoursePuzzle(lesson, id), { moves: [], hints: 0, best: null, ...play })).toBe(
    expected,
  );
});
