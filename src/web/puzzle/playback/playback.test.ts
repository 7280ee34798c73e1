// @vitest-environment happy-dom
import { act } from 'react';
import { beforeEach, expect, test } from 'vitest';
import { ms } from '#/engine/units';
import { loadProtocol } from '#/protocols/load-protocol';
import { animationTicker, Player } from '#/web/player';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { playFor, playUntil, stopClock, stubBrowser } from '#/web/ui/browser.fixture';
import { renderHook } from '#/web/ui/render.fixture';
import { combinePlaybacks, type Playback, useTimedPlayback } from './playback';

const module = await loadProtocol(sampleScenario.protocol);
const [START_US, STOP_US] = [5 * ms, 40 * ms];
const createPlayer = () =>
  new Player({ scenario: { ...sampleScenario, tryStartUs: START_US }, module, ticker: animationTicker });

function open({ isPaused = false } = {}) {
  const player = createPlayer();
  const playback = renderHook(() => useTimedPlayback(player, STOP_US, isPaused) as Playback);
  return { playback, read: () => [playback.current.state, player.now()] };
}

beforeEach(stopClock);

test('ends at its stop, before the end of the run, and plays again from the start of the try', async () => {
  const { playback, read } = open();
  await act(async () => playFor(2_000));
  expect(read()).toEqual(['ended', STOP_US]);
  act(playback.current.toggle);
  expect(read()).toEqual(['playing', START_US]);
});

test('waits if it opens paused, and skips no further than its stop', () => {
  const { playback, read } = open({ isPaused: true });
  playFor(2_000);
  expect(read()).toEqual(['paused', START_US]);
  act(playback.current.skip);
  expect(read()).toEqual(['ended', STOP_US]);
});

test.each([
  [false, ['ended', STOP_US]],
  [true, ['paused', START_US]],
])('with reduced motion, shows its end at once unless it opens paused (%s)', (isPaused, expected) => {
  stubBrowser({ prefersReducedMotion: true });
  expect(open({ isPaused }).read()).toEqual(expected);
});

test('runs side by side end with the last, and only then start again together', () => {
  const [short, long] = [createPlayer(), createPlayer()];
  const both = renderHook(() =>
    combinePlaybacks([useTimedPlayback(short, STOP_US), useTimedPlayback(long)] as Playback[]),
  );
  act(() => short.seek(STOP_US));
  expect(both.current.state).toBe('playing');
  act(both.current.toggle);
  expect([both.current.state, short.now()]).toEqual(['paused', STOP_US]);
  act(both.current.toggle);
  playUntil(() => both.current.state === 'ended');
  act(both.current.toggle);
  expect([short.now(), long.now()]).toEqual([START_US, START_US]);
});
