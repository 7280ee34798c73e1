import { expect, it } from 'vitest';
import { sortByPlacement } from './placed-puzzles';

it.each([
  ['<Opening puzzle="d">Text</Opening> <Explanation of="a" /> <Puzzle id="b" />', 'dbac'],
  ['<Quiz />', 'abcd'],
])('orders the puzzles of %s as %s', (source, expected) => {
  const entries = [...'abcd'].map((id) => ({ puzzle: { id } }));
  expect(sortByPlacement(entries, source).map(({ puzzle }) => puzzle.id)).toEqual([...expected]);
});
