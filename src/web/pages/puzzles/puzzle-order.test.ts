import { puzzles } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { matchRoute } from '#/web/router';
import { findPuzzle, getPuzzlePath, hasUnreadableSuffix } from './puzzle-order';

it('gives every puzzle an address that no other page has', () => {
  expect(puzzles.map((puzzle) => matchRoute(getPuzzlePath(puzzle).slice(1)))).toEqual(
    puzzles.map(({ id }) => ({ page: 'puzzle', id })),
  );
});

it.each([
  ['pay', 'pay'],
  ['pay-tw', 'pay-twice'],
  ['Pay-twice/).', 'pay-twice'],
  ['pay-', undefined],
  ['pay-twise', undefined],
  ['%00', undefined],
])('takes the address %s for %s', (address, expected) => {
  const candidates = ['pay-twice', 'pay', 'pay-once'].map(
    (id) =>
      ({ id, lesson: 'shop', kind: 'break', title: id, concept: id, par: 1, difficulty: 'Easy' }) as const,
  );
  expect(findPuzzle(address, candidates)?.id).toBe(expected);
});

it.each([
  ['', '', false],
  ['?utm_source=mail&fbclid=1', '', false],
  ['?kind=break&topic=clocks', '', false],
  ['?moves=%', '', true],
  ['', '#s=%', true],
])('judges the query "%s" with the fragment "%s" unreadable: %s', (search, hash, expected) => {
  expect(hasUnreadableSuffix(search, hash)).toBe(expected);
});

it('leads a retired address to its successor', () => {
  const candidates = puzzles.slice(0, 2).map((puzzle, i) => ({ ...puzzle, replaces: [`old-${i}`] }));
  expect(findPuzzle('old-1', candidates)).toBe(candidates[1]);
  expect(findPuzzle('old-', candidates)).toBeUndefined();
});
