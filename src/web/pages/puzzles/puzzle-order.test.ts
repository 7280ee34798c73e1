import { type ListedPuzzle, puzzles } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { matchRoute } from '#/web/router';
import { listPuzzles, parseFilter, selectPreview } from './puzzle-filter';
import { findActiveFilter, findNext, findPuzzle, getPuzzlePath, hasUnreadableSuffix } from './puzzle-order';

it('gives every puzzle an address that no other page has', () => {
  expect(puzzles.map((puzzle) => matchRoute(getPuzzlePath(puzzle).slice(1)))).toEqual(
    puzzles.map(({ id }) => ({ page: 'puzzle', id })),
  );
});

/** Follows Next by its addresses alone, as after a reload. */
function followNext(path: string): ListedPuzzle[] {
  const { pathname, search } = new URL(path, 'https://example.org');
  const puzzle = puzzles.find((other) => getPuzzlePath(other) === pathname);
  return puzzle ? [puzzle, ...followNext(findNext(puzzle, findActiveFilter(puzzle, search)).to)] : [];
}

it.each(['?kind=brief', '?kind=break', '?topic=consensus', '?kind=defend&topic=clocks'])(
  'leads through the whole list %s',
  (search) => {
    const list = listPuzzles(parseFilter(search));
    expect(list.length).toBeGreaterThan(1);
    expect(list.length).toBeLessThan(puzzles.length);
    expect(followNext(`/play/${list[0]?.id}/${search}`)).toEqual(list);
  },
);

it.each(['', '?kind=dare', '?kind=x&topic=%'])('leads to its own kind with the query "%s"', (search) => {
  for (const puzzle of puzzles) expect(findActiveFilter(puzzle, search)).toEqual({ kind: puzzle.kind });
});

it('starts the list with the briefs, easiest first', () => {
  const labels = listPuzzles({}).map(({ kind, difficulty }) => `${difficulty} ${kind}`);
  expect(labels.filter((label, i) => label !== labels[i - 1]).slice(0, 3)).toEqual([
    'Easy brief',
    'Medium brief',
    'Hard brief',
  ]);
});

it.each(['brief', 'break', 'defend', 'live'] as const)('previews every difficulty of the kind %s', (kind) => {
  const listDifficulties = (list: readonly ListedPuzzle[]) => [
    ...new Set(list.map(({ difficulty }) => difficulty)),
  ];
  const all = listPuzzles({ kind });
  expect(listDifficulties(selectPreview(all))).toEqual(listDifficulties(all));
  expect(listDifficulties(all).length).toBeGreaterThan(1);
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
