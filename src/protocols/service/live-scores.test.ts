import { rollups } from 'd3-array';
import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { second } from '#/engine/units';
import { service } from '.';
import liveScores from './scenarios/live-scores';
import longOutage from './scenarios/scores-long-outage';

function simulate(scenario: unknown, knobs: Variant['knobs'], commands?: Parameters<typeof runToEnd>[3]) {
  const run = runToEnd(scenario as Scenario, service, { knobs }, commands);
  const calls = run.trace.filter((entry) => entry.type === 'sent' && entry.kind === 'request');
  const waves = rollups(
    calls,
    ({ length }) => length,
    ({ at }) => at / second,
  );
  return { waves, result: getResult(scenario as Scenario, service, run) };
}

it('makes no call while the scores flow', () => {
  expect(simulate(liveScores, {})).toMatchObject({ waves: [], result: { status: 'ok' } });
});

it('reconnects after a short crash in waves that are a wait and a round trip apart', () => {
  const node = nodeId('service');
  const { waves, result } = simulate(liveScores, {}, [
    { at: 900_000, command: { verb: 'crash', node, disk: 'kept' } },
    { at: 1_900_000, command: { verb: 'restart', node } },
  ]);
  expect(waves).toEqual([
    [2.7, 100],
    [4.9, 75],
    [7.1, 50],
    [9.3, 25],
  ]);
  expect(result.numbers).toMatchObject({ calls: 250, callsWithoutRoom: 150, offline: 0, seconds: 8.3 });
});

it('multiplies the wait after each failure, up to the longest wait', () => {
  const { waves } = simulate(longOutage, { growth: 200, 'longest-wait': 5 });
  expect(waves.slice(0, 5).map(([seconds]) => seconds)).toEqual([0, 2.2, 6.4, 12.6, 18.8]);
});
