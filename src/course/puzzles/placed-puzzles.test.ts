import { expect, it } from 'vitest';
import { listStillCaptions, sortByPlacement } from './placed-puzzles';

it.each([
  ['<Opening puzzle="d">Text</Opening> <Explanation of="a" /> <Puzzle id="b" />', 'dbac'],
  ['<Quiz />', 'abcd'],
])('orders the puzzles of %s as %s', (source, expected) => {
  const entries = [...'abcd'].map((id) => ({ puzzle: { id } }));
  expect(sortByPlacement(entries, source).map(({ puzzle }) => puzzle.id)).toEqual([...expected]);
});

it('lists only the stills of a puzzle’s own explanation', () => {
  const page = `<Explanation of="a" question="Why?"><Still caption="Paid." trial="Crash" /></Explanation>
    <Explanation of="b"><Still caption="Lost." /></Explanation>`;
  expect(['a', 'b', 'c'].map((id) => listStillCaptions(page, id))).toEqual([['Crash: Paid.'], ['Lost.'], []]);
});
