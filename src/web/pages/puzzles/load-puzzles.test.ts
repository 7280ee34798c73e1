import { puzzles } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { isSolvedBy } from '#/course/puzzles/solution';
import { loadPuzzles } from './load-puzzles';

it('loads the puzzles that the index lists, ready to be played', async () => {
  const loaded = await loadPuzzles('neither');
  expect(puzzles.filter(({ lesson }) => lesson === 'neither')).toMatchObject([
    { id: loaded[0]?.puzzle.id, kind: 'live', par: null },
    { id: loaded[1]?.puzzle.id, kind: 'defend', par: null },
    { id: loaded[2]?.puzzle.id, kind: 'break', par: 3, difficulty: 'Easy' },
    { id: loaded[3]?.puzzle.id, kind: 'defend', par: null },
  ]);
  expect(loaded.map((entry) => isSolvedBy(entry, entry.solution.moves))).toEqual([true, true, true, true]);
});

it('rejects an unknown lesson', async () => {
  await expect(loadPuzzles('constructor')).rejects.toThrow('no lesson called');
});
