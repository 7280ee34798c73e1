import { expect, it } from 'vitest';
import { generatePuzzleIndexModule } from './puzzle-modules';

const puzzle = {
  id: 'lose',
  lesson: 'saving',
  kind: 'break',
  title: 'Lose a note',
  concept: 'Durability',
  par: 2,
  difficulty: 'Easy',
} as const;

it.each([
  ['an id that two puzzles share', [puzzle, puzzle], "Two puzzles have or replace the id 'lose'"],
  [
    'a retired id that is still in use',
    [puzzle, { ...puzzle, id: 'new', replaces: ['lose'] }],
    "replace the id 'lose'",
  ],
])('rejects %s', (_, puzzles, message) => {
  expect(() => generatePuzzleIndexModule(puzzles, [])).toThrow(message);
});

it('lists a final Break apart, and rejects an unknown one', () => {
  expect(generatePuzzleIndexModule([puzzle], ['lose'])).toMatch(/puzzles = \[\];\n.*finalBreaks = .*"lose"/);
  expect(() => generatePuzzleIndexModule([puzzle], ['loose'])).toThrow('no Break has that id');
});
