import { describe, expect, it } from 'vitest';
import { createSceneRun } from '#/engine/presentation/scenes';
import { getResult } from '#/engine/results/result';
import { createSnapshot, getSpec } from '#/engine/results/snapshot';
import { compactHistory } from '#/engine/runs/compact-history';
import { simulateFullRun } from '#/engine/runs/full-run';
import { bothWays, cut } from '#/engine/scenario/builders';
import type { TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import type { Command, HistoryEvent } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { crashAt } from '../spec-results.fixture';
import threeServers from './scenarios/raft';
import { electionScene } from './scenes/election-scene';

const module = await loadProtocol('raft');

/** Simulates up to a time, and returns what the stage says there with the whole or the compacted history. */
function simulate(untilMs: number, commands: readonly TimedCommand[] = [], variant: Variant = {}) {
  const scenario = schema.parse({ ...threeServers, stop: { atUs: untilMs * 1000 }, gracePeriodUs: 0 });
  const run = simulateFullRun(scenario, module, variant, commands);
  const read = (events: readonly HistoryEvent[]) => {
    const state = { ...run, history: events };
    const history = createSnapshot(scenario, module, getSpec(scenario, module), state, false);
    const { view, getName } = history;
    const sceneRun = createSceneRun(
      scenario,
      electionScene,
      'wide',
      {
        view,
        now: view.at,
        history,
        getName,
        params: view.params,
        hasEnded: false,
        mark: (_, otherwise) => otherwise,
      },
      () => [],
    );
    return {
      text: getResult(scenario, module, state, false).text,
      strip: electionScene.drawStrip?.(sceneRun).alt,
    };
  };
  return { ...read(run.history), compacted: read(compactHistory(run.history, module)) };
}

const cutAt = (atMs: number, node: string, ...others: string[]): TimedCommand => ({
  at: atMs * 1000,
  command: cut(bothWays(node, ...others)) as Command,
});

describe('an election that goes on', () => {
  it.each<[string, number, TimedCommand[]]>([
    ['S1 has crashed, so no heartbeats refill the rings.', 3000, []],
    ['Split vote: S2 and S3 each voted for itself.', 5000, []],
    ['S2 leads term 3. Each heartbeat refills a ring.', 7000, []],
    ['S2 still thinks it leads, but can’t reach a majority.', 7100, [cutAt(7000, 'S2', 'S1', 'S3')]],
    ['S2 still thinks it leads, but S1 has won term 4.', 10_000, [cutAt(7000, 'S2', 'S1', 'S3')]],
    ['S2 leads term 3. S3 has moved on to term 4.', 9000, [cutAt(7000, 'S3', 'S1', 'S2')]],
    ['Only one of three servers is up. That is no majority.', 9000, crashAt(7000, 'S1', 'S2')],
    [
      'No server leads, and none can reach a majority.',
      9000,
      [...crashAt(7000, 'S2'), cutAt(7000, 'S1', 'S3')],
    ],
  ])('says “%s”', (expected, untilMs, commands) => {
    expect(simulate(untilMs, commands).text).toBe(expected);
  });

  it('lists the winner of each term', () => {
    expect(simulate(7000).strip).toBe('1: S1, 2: no winner, 3: S2');
  });

  it.each([60_000, 120_000])('says the same after %i ms once old history is forgotten', (untilMs) => {
    const { compacted, text, strip } = simulate(untilMs, [], { knobs: { loss: 50 } });
    expect(strip).toMatch(/: S\d.*: S\d/);
    expect(compacted).toEqual({ text, strip });
  });

  it('applies a lower timeout at once, so that the next election is tied', () => {
    const lower: TimedCommand = {
      at: 7_000_000,
      command: { verb: 'set', param: 'electionMaxUs', value: 1_000_000 },
    };
    expect(simulate(11_500, [lower, ...crashAt(8000, 'S2')]).strip).toMatch(/4: no winner, 5: no winner/);
  });
});
