import { range } from 'd3-array';
import { describe, expect, it, vi } from 'vitest';
import { listTasks } from '#/course/playground/playground';
import { getPlayground, PLAYGROUNDS } from '#/course/playground/playgrounds.fixture';
import type { KeptOutcome } from '#/engine/running/endless-run';
import { createChangeSource } from '#/engine/running/random-play.fixture';
import { sample } from '#/engine/sim/testing/sample.fixture';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { PlaygroundPlayer } from './playground-player';
import type { RequestReplay } from './request-replay';

const FREE_PLAY = 3;

function start(slug: string, index: number) {
  const ticker = new ManualTicker();
  const onStepDone = vi.fn();
  const playground = getPlayground(slug);
  const player = new PlaygroundPlayer(playground, {
    ticker,
    step: playground.steps[index],
    linked: null,
    onStepDone,
  });
  player.setActive(true);
  const play = (seconds: number) => {
    for (const _ of range(seconds * 10)) if (ticker.isPending) ticker.next(100);
  };
  const set = (slider: string, value: number) => player.apply({ type: 'set', slider, value });
  return { player, ticker, onStepDone, play, set, getState: player.store.getState };
}

describe('a playground’s player', () => {
  it('stays still until a control is touched, and does no work out of sight or paused', () => {
    const { player, ticker, set } = start('cap', 1);
    player.setGuess(0);
    expect(ticker.isPending).toBe(false);
    set('delay', 60);
    expect(ticker.isPending).toBe(true);
    player.setActive(false);
    expect(ticker.isPending).toBe(false);
    player.setActive(true);
    player.togglePause();
    expect(ticker.isPending).toBe(false);
  });

  it('keeps running during a drag, and shows the deciding request on every stage afterwards', () => {
    const { player, ticker, play, set, getState, onStepDone } = start('cap', 1);
    player.setDragging(true);
    set('delay', 350);
    play(15);
    expect(getState()).toMatchObject({ explained: null, visited: [[50, 350]] });
    player.setDragging(false);
    expect(onStepDone.mock.calls).toEqual([['slow-links']]);
    expect(ticker.isPending).toBe(false);
    player.explainWin();
    const { explained, sources } = getState();
    expect(explained?.map((outcome) => outcome?.status)).toEqual(['wrong', 'error']);
    expect(sources.map((source) => source.view())).toEqual(explained?.map((outcome) => outcome?.moment.view));
    expect(ticker.isPending).toBe(false);
  });

  it('says what is missing, once the learner has had time to look', () => {
    const { player, play, set, getState } = start('cap', 1);
    set('delay', 200);
    expect(getState().progress?.missing).toBeNull();
    play(6);
    expect(getState().progress?.missing).toBe(player.step?.hint);
    set('delay', 400);
    expect(getState().progress).toMatchObject({ missing: null, isWatching: true });
  });

  it('runs faster while a stage catches up with its curve', () => {
    const { player, play, set, getState } = start('cascading', 1);
    set('loss', 30);
    play(5);
    const { nowUs } = player.session;
    play(1);
    expect(getState().progress?.isHurrying).toBe(true);
    expect(player.session.nowUs - nowUs).toBeCloseTo(
      2.5 * player.playground.system.scenario.playbackUsPerSecond,
      -1,
    );
  });

  it('asks for the fault again if it is repaired too soon', () => {
    const { player, play, getState } = start('failover', 0);
    player.apply({ type: 'crash', node: 'A' }, { type: 'restart', node: 'A' });
    play(8);
    expect(getState().progress?.missing).toContain('Crash A');
  });

  it('names a wrong turn in a challenge, and keeps the hint to itself', () => {
    const { play, set, getState } = start('linearizability', 2);
    set('delay', 200);
    play(12);
    expect(getState().progress?.missing).toContain('The link is too slow');
    const other = start('network-is-reliable', 2);
    other.player.apply({ type: 'set', slider: 'loss', value: 10 }, { type: 'set', slider: 'loss', value: 0 });
    other.play(30);
    expect(other.getState().progress?.missing).toContain('take the hint');
  });

  it('ends the first step of linearizability however far the delay is raised', () => {
    const { play, set, onStepDone } = start('linearizability', 0);
    set('delay', 200);
    play(12);
    expect(onStepDone).toHaveBeenCalledOnce();
  });

  it('doesn’t let a follow-up be done first, and paints its curve from where it begins', () => {
    const { play, set, getState, onStepDone } = start('cascading', 0);
    set('work', 30);
    play(20);
    expect(getState().progress?.taskIndex).toBe(0);
    set('work', 200);
    play(20);
    set('work', 60);
    play(20);
    expect(getState().visited).toEqual([
      [30, 200],
      [60, 200],
    ]);
    expect(onStepDone).not.toHaveBeenCalled();
    set('work', 30);
    play(20);
    expect(onStepDone).toHaveBeenCalledOnce();
  });

  it('keeps the reason for harm as long as its count, and lets harm come before an error', () => {
    const { player, play, set } = start('cap', FREE_PLAY);
    player.apply({ type: 'cut', link: 'A-B' });
    set('loss', 30);
    play(25);
    const [harm] = player.troubles;
    expect(harm?.status).toBe('wrong');
    play(60);
    expect(player.troubles[0]).toBe(harm);
    player.apply({ type: 'repair' });
    play(60);
    expect(player.troubles.map((trouble) => trouble?.status)).toEqual(['wrong', undefined, undefined]);
  });

  it('renews its numbers at most four times per second, but at once for a fault', () => {
    const { player, play, getState } = start('cap', FREE_PLAY);
    player.togglePause();
    player.setSpeed('fast');
    const { revision } = getState();
    play(5);
    expect(getState().revision - revision).toBeLessThanOrEqual(21);
    const before = getState().revision;
    player.apply({ type: 'crash', node: 'A' });
    player.apply({ type: 'crash', node: 'B' });
    expect(getState().revision).toBe(before + 2);
  });

  it('stays still with reduced motion, and can be stepped to the end of a step', () => {
    const { player, ticker, set, onStepDone } = start('cap', 1);
    player.setReducedMotion(true);
    set('delay', 350);
    expect(ticker.isPending).toBe(false);
    for (const _ of range(6)) player.stepForward();
    expect(onStepDone).toHaveBeenCalledOnce();
    expect(ticker.isPending).toBe(false);
  });
});

describe('following a request', () => {
  function follow({ player, play, getState }: ReturnType<typeof start>, row: number): RequestReplay {
    player.follow(row);
    play(60);
    return (getState().replay as { request: RequestReplay }).request;
  }

  it('tells its messages in order, and then returns to the explanation', () => {
    const started = start('failover', 0);
    const { player, play, getState } = started;
    player.apply({ type: 'crash', node: 'A' });
    play(20);
    player.explainWin();
    const { narration } = follow(started, 0);
    expect(narration.map(({ text }) => text).join(' ')).toMatch(
      /^The order goes from Shop to A\. .*from A to Shop\. .*from Shop to B\. At B: takes over\.$/,
    );
    player.selectSentence(narration.length);
    expect(getState()).toMatchObject({ replay: null, hasFollowed: true });
    expect(getState().explained?.[0]?.status).toBe('wrong');
  });

  it.each(sample(PLAYGROUNDS, 3).map(([slug]) => slug))('simulates the same past again in %s', (slug) => {
    const started = start(slug, FREE_PLAY);
    const { player, play } = started;
    const { drawChange } = createChangeSource(player.playground.system, 3);
    for (const _ of range(8)) {
      player.apply(drawChange());
      play(2);
    }
    const outcome = player.getRun(1).outcomes.at(-1) as KeptOutcome;
    player.explain(1, outcome);
    const request = follow(started, 1);
    const { entries } = player.getRun(1);
    for (const [index, { atUs }] of request.narration.entries()) {
      request.select(index, false);
      const view = request.source.view();
      expect(view.at).toBeLessThanOrEqual(atUs);
      // The live run has had the same event at the same time, unless it has forgotten it.
      if (view.at >= (entries[0]?.at ?? 0))
        expect(entries.findLast(({ event }) => event <= view.index)?.at).toBe(view.at);
    }
    expect(request.narration).not.toEqual([]);
  });
});

it.each(sample(PLAYGROUNDS, 4).map(([slug]) => slug))(
  'a learner who follows the hints does all steps of %s',
  (slug) => {
    for (const [index, step] of getPlayground(slug).steps.entries()) {
      const { player, play, getState, onStepDone } = start(slug, index);
      const { gapUs, scenario } = player.playground.system;
      for (const item of listTasks(step).flatMap(({ solution }) => [...solution, 60]))
        if (typeof item === 'number') play(Math.ceil((item * gapUs) / scenario.playbackUsPerSecond));
        else player.apply(item);
      expect(onStepDone.mock.calls).toEqual([[step.id]]);
      player.explainWin();
      expect(getState().explained?.[getState().row]).toBeDefined();
    }
  },
);
