import { expect, it } from 'vitest';
import { isUnaided, type SavedPlay } from './solution';

it.each<[Partial<SavedPlay>, boolean]>([
  [{ moves: ['check', 'compare'] }, true],
  [{ hints: 2 }, true],
  [{ hasGivenUp: true }, false],
  [{ prediction: 'impossible' }, true],
  [{ prediction: 'possible' }, false],
])('tells whether %j is unaided', (play, expected) => {
  expect(isUnaided({ moves: [], hints: 0, best: null, ...play })).toBe(expected);
});
