import { levels, puzzles } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { matchRoute } from '#/web/router';
import {
  ENDING_PATH,
  findNext,
  findPuzzle,
  findResumeIndex,
  getPuzzlePath,
  hasUnreadableSuffix,
} from './puzzle-order';

it('gives every puzzle an address that no other page has', () => {
  expect(puzzles.map((puzzle) => matchRoute(getPuzzlePath(puzzle).slice(1)))).toEqual(
    puzzles.map(({ id }) => ({ page: 'puzzle', id })),
  );
});

it('leads through the levels to the ending', () => {
  expect(levels.map((level) => findNext(level).to)).toEqual([
    ...levels.slice(1).map(getPuzzlePath),
    ENDING_PATH,
  ]);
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
    (id) => ({ id, lesson: 'shop', kind: 'break', title: id, concept: id, par: 1 }) as const,
  );
  expect(findPuzzle(address, candidates)?.id).toBe(expected);
});

it.each([
  ['', '', false],
  ['?utm_source=mail&fbclid=1', '', false],
  ['?moves=%', '', true],
  ['', '#s=%', true],
])('judges the query "%s" with the fragment "%s" unreadable: %s', (search, hash, expected) => {
  expect(hasUnreadableSuffix(search, hash)).toBe(expected);
});

it('resumes after the last level played, and not at one that was skipped', () => {
  const untouched = { best: null, movedAtMs: 0 };
  const solved = { best: ['wait'], movedAtMs: 1 };
  expect(findResumeIndex([untouched, untouched])).toBeNull();
  expect(findResumeIndex([untouched, solved, untouched])).toBe(2);
  expect(findResumeIndex([{ best: null, movedAtMs: 2 }, solved])).toBe(0);
  expect(findResumeIndex([solved, solved])).toBe(2);
});
