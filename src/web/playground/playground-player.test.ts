import { range } from 'd3-array';
import { describe, expect, it, vi } from 'vitest';
import { getPlayground } from '#/course/playground/playgrounds.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { PlaygroundPlayer } from './playground-player';

function start(goal = 0) {
  const [ticker, onGoalMet] = [new ManualTicker(), vi.fn()];
  const player = new PlaygroundPlayer(getPlayground('cap'), { ticker, goal, linked: null, onGoalMet });
  player.setActive(true);
  const play = (seconds: number) => {
    for (const _ of range(seconds * 20)) ticker.next(50);
  };
  return { player, ticker, onGoalMet, play, getState: player.store.getState };
}

describe('a playground’s player', () => {
  it('does no work while it is out of sight or paused', () => {
    const { player, ticker } = start();
    expect(ticker.isPending).toBe(true);
    player.setActive(false);
    expect(ticker.isPending).toBe(false);
    player.setActive(true);
    player.togglePause();
    expect(ticker.isPending).toBe(false);
  });

  it('keeps running, and keeps the past, while a slider is dragged', () => {
    const { player, play, getState, onGoalMet } = start();
    const past = player.getRun(2).outcomes.at(-1);
    player.setDragging(true);
    player.apply({ type: 'set', slider: 'loss', value: 15 });
    play(4);
    expect(player.getRun(2).outcomes).toContain(past);
    play(40);
    expect(onGoalMet.mock.calls).toEqual([['lose-a-message']]);
    expect(getState().explained).toBeNull();
    player.setDragging(false);
    expect(getState()).toMatchObject({ row: 2, isGoalMet: true, showsLanes: false });
    expect(player.marked).toBe(getState().explained);
    expect(getState().explained?.explain().text).toContain('lost');
  });

  it('shows the moment of an explained request, and has it in every row', () => {
    const { player, ticker, getState } = start();
    const outcome = player.getRun(0).outcomes.at(-1) as KeptOutcome;
    player.explain(0, outcome);
    expect(getState().source.view().at).toBe(outcome.endUs);
    expect(ticker.isPending).toBe(false);
    expect(player.getRun(2).outcomes.map(({ id }) => id)).toContain(outcome.id);
  });

  it('keeps the request of a win when another row comes onto the stage', () => {
    const { player, play, getState } = start();
    player.apply({ type: 'set', slider: 'loss', value: 15 });
    play(44);
    const won = getState().explained;
    player.showRow(1);
    expect(getState()).toMatchObject({ row: 1, explained: { id: won?.id, status: 'right' } });
    player.togglePause();
    expect(getState().explained).toBeNull();
  });

  it('marks the first trouble, and keeps the mark until a later change causes more', () => {
    const { player, play } = start(3);
    player.showRow(2);
    play(5);
    expect(player.marked).toBeNull();
    player.apply({ type: 'crash', node: 'C' });
    play(6);
    const first = player.marked;
    expect(first?.explain().text).toContain('C');
    play(6);
    expect(player.marked?.id).toBe(first?.id);
    player.apply({ type: 'crash', node: 'A' });
    const { nowUs } = player.session;
    play(6);
    expect(player.marked?.endUs).toBeGreaterThanOrEqual(nowUs);
    player.apply({ type: 'repair' });
    play(60);
    expect(player.marked).toBeNull();
  });

  it('marks harm rather than an error', () => {
    const { player, play } = start(3);
    player.apply({ type: 'cut', link: 'A-B' });
    player.apply({ type: 'set', slider: 'loss', value: 30 });
    play(25);
    expect(player.marked?.status).toBe('wrong');
  });

  it('shows a number once it differs between rows or changes, until the next start', () => {
    const { player, play } = start(3);
    const listInSight = () =>
      player.columns.flatMap(({ meter, unchangedText }) => (unchangedText === null ? meter.label : []));
    play(5);
    expect(listInSight()).toEqual(['wait']);
    player.apply({ type: 'crash', node: 'C' });
    play(6);
    player.apply({ type: 'repair' });
    play(60);
    expect(listInSight()).toEqual(['answered', 'wait']);
    player.restart();
    expect(listInSight()).toEqual(['wait']);
  });

  it('shows the sliders’ values of the moment on the stage', () => {
    const { player, play } = start(3);
    const outcome = player.getRun(0).outcomes.at(-1) as KeptOutcome;
    player.apply({ type: 'set', slider: 'delay', value: 200 });
    play(4);
    expect(player.getShownValues().delay).toBe(200);
    player.explain(0, outcome);
    expect(player.getShownValues().delay).toBe(50);
  });

  it('doesn’t count the faults of one goal for the next', () => {
    const { player, play, onGoalMet } = start();
    player.apply({ type: 'cut', link: 'A-B' });
    player.apply({ type: 'cut', link: 'B-C' });
    play(12);
    player.selectGoal(2);
    play(30);
    expect(onGoalMet).not.toHaveBeenCalled();
  });

  it('renews its numbers at most four times per second, but at once for a fault', () => {
    const { player, play, getState } = start(3);
    player.toggleFast();
    const { revision } = getState();
    play(5);
    expect(getState().revision - revision).toBeLessThanOrEqual(21);
    const before = getState().revision;
    player.apply({ type: 'crash', node: 'A' });
    player.apply({ type: 'crash', node: 'B' });
    expect(getState().revision).toBe(before + 2);
  });

  it('still updates its strips with reduced motion', () => {
    const { player, play, getState } = start();
    player.setReducedMotion(true);
    const { revision } = getState();
    play(3);
    expect(getState().revision).toBeGreaterThan(revision);
    expect(getState().source.store.getState().mode).toBe('paused');
  });
});
