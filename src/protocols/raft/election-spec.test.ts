import { describe, expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { createSnapshot, getSpec } from '#/engine/results/snapshot';
import { simulateFullRun } from '#/engine/runs/full-run';
import { bothWays, cut } from '#/engine/scenario/builders';
import type { TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import type { Command } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { crashAt } from '../spec-results.fixture';
import { getHighestTerm } from './election-state';
import { getLeaders } from './safety';
import threeServers from './scenarios/raft';

const module = await loadProtocol('raft');

/** Simulates up to a time, and returns the result’s sentence and the winner of each term. */
function simulate(untilMs: number, commands: readonly TimedCommand[] = []) {
  const scenario = schema.parse({ ...threeServers, stop: { atUs: untilMs * 1000 }, gracePeriodUs: 0 });
  const run = simulateFullRun(scenario, module, {}, commands);
  const snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, false);
  const leaders = getLeaders(snapshot);
  const winners = Array.from(
    { length: getHighestTerm(run.view, leaders) },
    (_, i) => leaders.find(({ value }) => value.term === i + 1)?.node ?? null,
  );
  return { text: getResult(scenario, module, run, false).text, winners };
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

  it('elects a leader after a tied term', () => {
    expect(simulate(7000).winners).toEqual(['S1', null, 'S2']);
  });

  it('applies a lower timeout at once, so that the next election is tied', () => {
    const lower: TimedCommand = {
      at: 7_000_000,
      command: { verb: 'set', param: 'electionMaxUs', value: 1_000_000 },
    };
    expect(simulate(11_500, [lower, ...crashAt(8000, 'S2')]).winners.slice(3, 5)).toEqual([null, null]);
  });
});
