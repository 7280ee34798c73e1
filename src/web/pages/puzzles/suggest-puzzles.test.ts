import { levels } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { emptyProgress, type Mark } from '#/web/progress';
import { emptyPuzzleProgress } from '#/web/progress/puzzle-progress';
import { FEATURED_IDS, suggestPuzzles } from './suggest-puzzles';

it('suggests the game, and then the featured puzzles', () => {
  const expected = [...levels.map(({ id }) => id), ...FEATURED_IDS];
  expect(
    suggestPuzzles(emptyProgress)
      .slice(0, expected.length)
      .map(({ id }) => id),
  ).toEqual(expected);
});

it('suggests a puzzle to revisit last, and never one with a tick', () => {
  const finish = (mark: Mark) => ({
    ...emptyPuzzleProgress,
    best: ['wait'],
    credit: { mark, aidedOn: null },
  });
  const puzzles = { 'pay-twice': finish('revisit'), 'beat-the-key': finish('unaided') };
  const ids = suggestPuzzles({ ...emptyProgress, puzzles }).map(({ id }) => id);
  expect([ids[0], ids.at(-1)]).toEqual(['charge-once', 'pay-twice']);
  expect(ids).not.toContain('beat-the-key');
});
