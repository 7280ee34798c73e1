// @vitest-environment happy-dom
import { useEffect } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { useFrameMonitor } from '#/web/stage/pacing/frame-monitor';
import { PlayerProvider, usePlayer } from '#/web/stage/player-context';
import { render } from '#/web/ui/render.fixture';
import { usePlayhead } from './use-playhead';

function Follower({ onReport }: { onReport: (atUs: number) => void }) {
  useFrameMonitor();
  const playhead = usePlayhead(usePlayer(), null);
  useEffect(() => playhead.subscribe(() => onReport(playhead.get())), [playhead, onReport]);
  return null;
}

/** Plays a run in frames of one length, and records where the playhead was each time that it reported. */
async function startPlaying(frameMs: number) {
  const timeline = { currentTime: 0 };
  Object.defineProperty(document, 'timeline', { value: timeline, configurable: true });
  const scenario = getLessonScenario('raft-log');
  const ticker = new ManualTicker();
  const player = new Player({ scenario, module: await loadProtocol(scenario.protocol), ticker });
  const reported: number[] = [];
  const page = render(
    <PlayerProvider value={player}>
      <Follower onReport={(atUs) => reported.push(atUs)} />
    </PlayerProvider>,
  );
  onTestFinished(() => {
    page.unmount();
    Reflect.deleteProperty(document, 'timeline');
  });
  function playFrames(count: number): void {
    for (let i = 0; i < count; i++) {
      timeline.currentTime += frameMs;
      ticker.next(frameMs);
    }
  }
  player.play();
  playFrames(10);
  reported.length = 0;
  return { player, reported, playFrames };
}

test.each([
  ['every frame while frames are on time', 16, 24],
  ['one frame in eight while frames are late', 40, 3],
])('reports %s', async (_, frameMs, count) => {
  const { reported, playFrames } = await startPlaying(frameMs);
  playFrames(24);
  expect(reported).toHaveLength(count);
});

test.each([1, 2, 3])('reports where playback has paused after %i late frames', async (count) => {
  const { player, reported, playFrames } = await startPlaying(40);
  playFrames(count);
  player.pause();
  expect(reported.at(-1)).toBe(player.now());
});

test('reports the end of a run whose frames were late', async () => {
  const { player, reported, playFrames } = await startPlaying(40);
  while (player.store.getState().mode === 'playing') playFrames(1);
  expect(reported.at(-1)).toBe(player.endUs);
});
