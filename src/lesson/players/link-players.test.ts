import { describe, expect, it } from 'vitest';
import { nullTicker, Player, PlayerPair } from '#/player';
import type { Command } from '#/sim';
import { lesson01 } from '../lesson-01.fixture';
import { prepareLesson } from '../prepare-lesson';
import { linkPlayers } from './link-players';

const { data, module } = await prepareLesson(lesson01);
const pair = data.comparisons?.retry ?? { left: {}, right: {} };
const createPlayer = (variant: typeof pair.left) =>
  new Player({ scenario: data.scenario, module, variant, ticker: nullTicker, opening: { atUs: 0 } });
const cut = data.scenario.actions.find((action) => action.id === 'cut')?.command as Command;

describe('linkPlayers', () => {
  it('applies commands on either side to both', () => {
    const comparison = new PlayerPair(createPlayer(pair.left), createPlayer(pair.right));
    const { left, right } = linkPlayers(comparison);
    expect(left.dispatch(cut)).toBeNull();
    for (const side of [left, right]) expect(side.view().links.every((link) => link.cut)).toBe(true);
    right.undo();
    for (const side of [left, right]) expect(side.view().links.some((link) => link.cut)).toBe(false);
  });

  it('picks a leader that plays both sides to their ends', () => {
    for (const [left, right] of [
      [pair.left, pair.right],
      [pair.right, pair.left],
      [pair.left, pair.left],
    ] as const) {
      const comparison = new PlayerPair(createPlayer(left), createPlayer(right));
      const { leading } = linkPlayers(comparison);
      leading.runUntil('end');
      const ends = [comparison.left, comparison.right].map((side) => side.store.getState().isComplete);
      expect(ends).toEqual([true, true]);
    }
  });

  it('seeks both sides together', () => {
    const comparison = new PlayerPair(createPlayer(pair.left), createPlayer(pair.right));
    const { left, right } = linkPlayers(comparison);
    comparison.seek(100_000);
    expect([left.now(), right.now()]).toEqual([100_000, 100_000]);
  });
});
