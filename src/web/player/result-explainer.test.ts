import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import { isCheckingRecovery } from '#/engine/scenario/result';
import { loadProtocol } from '#/protocols/load-protocol';
import { explain as explainJob } from '#/web/workers/simulation-jobs';
import { nullTicker } from './frame-loop';
import { Player } from './player';
import type { Explain } from './result-explainer';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

const runJob: Explain = (request, { onProgress }) => explainJob(request, { report: onProgress });

/** Plays a lesson to its end. `settle` lets the debounce pass, and waits for all jobs. */
async function setUp(slug: string, job = runJob) {
  const scenario = getLessonScenario(slug);
  const explain = vi.fn(job);
  const player = new Player({
    scenario,
    module: await loadProtocol(scenario.protocol),
    ticker: nullTicker,
    explain,
  });
  await player.loadMetrics();
  player.explainResults();
  while (!player.store.getState().hasEnded) player.seek(player.timeScale().end);
  const settle = async () => {
    vi.runAllTimers();
    await Promise.allSettled(explain.mock.results.map(({ value }) => value));
  };
  return { player, explain, settle };
}

it('adds the reason after the result, and only at the end of the run', async () => {
  const { player, settle } = await setUp('outbox');
  expect(player.result()).toMatchObject({ harm: 'lost', detail: expect.not.stringContaining('Cause') });
  await settle();
  expect(player.result()).toMatchObject({ harm: 'lost', detail: expect.stringMatching(/^Cause: /) });
  player.rewind();
  expect(player.result().detail).toBe('');
});

it('drops the reason of a run that has changed, and waits for the end of a drag', async () => {
  const { player, explain, settle } = await setUp('outbox');
  vi.runAllTimers();
  player.setKnobs({ notification: player.getKnob('notification') }, true);
  await settle();
  expect(explain.mock.calls.map(([, { signal }]) => signal.aborted)).toEqual([true]);
  expect(player.result().detail).not.toContain('Cause');
  player.endKnobDrag();
  await settle();
  expect(player.result().detail).toContain('Cause');
});

it('leaves the status of a load run open until the worker has judged it, or has failed', async () => {
  const judged = await setUp('cascading');
  const failed = await setUp('cascading', () => Promise.reject(new Error('The worker stopped.')));
  const players = [judged.player, failed.player];
  expect(players.map((player) => isCheckingRecovery(player.result()))).toEqual([true, true]);
  await judged.settle();
  await failed.settle();
  const { status, text } = failed.player.result();
  expect(status).not.toBe('running');
  expect(judged.player.result()).toMatchObject({ status, text });
});
