import { describe, expect, it } from 'vitest';
import { formatStatus } from '#/engine/results/format-result';
import { formatResult, getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, type NodeFault } from '#/engine/scenario/faults';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import { service } from '.';
import sharedWorkers from './scenarios/bulkheads';
import payments from './scenarios/circuit-breaker';
import reconnectStorm from './scenarios/retries';

type Knobs = NonNullable<Variant['knobs']>;
type Fault = readonly [node: string, fault: NodeFault, atMs: number];

function simulate(fields: object, knobs: Knobs, ...faults: readonly Fault[]) {
  const scenario = schema.parse({
    ...fields,
    faultDefaults: { atUs: 0, downtimeUs: 100_000, delayUs: 200_000 },
  }) as Scenario;
  const commands = faults.flatMap(([node, fault, atMs]) =>
    getFaultCommands(scenario, nodeId(node), fault, atMs * 1000),
  );
  const run = simulateFullRun(scenario, service, { knobs }, commands);
  const result = getResult(scenario, service, run);
  return { ...run, result, line: `${formatStatus(result)}: ${formatResult(result)}` };
}

function itReports(fields: object, cases: readonly [Knobs, readonly Fault[], string | RegExp][]): void {
  it.each(cases)('with %j and faults %j, reports %s', (knobs, faults, expected) => {
    expect(simulate(fields, knobs, ...faults).line).toMatch(expected);
  });
}

describe('payments', () => {
  itReports(payments, [
    [{ down: 0 }, [], 'ok: All 272 customers got a receipt.'],
    [{}, [], 'degraded: 63 % got a receipt. 100 customers waited for an error.'],
    [{ breaker: true }, [], 'degraded: 55 % got a receipt. 107 errors at once, 15 after a wait.'],
    [{}, [['payments', 'crash', 0]], 'degraded: Nobody got a receipt.'],
    [{ down: 0 }, [['shop', 'crash', 0]], 'degraded: Nobody got a receipt. 280 customers got no answer.'],
    [{ down: 0 }, [['shop', 'restart', 0]], 'degraded: 99 % got a receipt. 2 customers got no answer.'],
  ]);

  it.each<[Knobs, number, string]>([
    [{}, 2_000, 'could all pay'],
    [{}, 6_000, 'customers wait for an error'],
    [{ breaker: true }, 2_000, 'is closed'],
    [{ breaker: true }, 4_000, 'is open'],
    [{ breaker: true }, 4_900, 'is half-open'],
  ])('with %j, says at %i ms what is happening: %s', (knobs, atMs, text) => {
    const scenario = schema.parse({ ...payments, stop: { atUs: atMs * 1000 } }) as Scenario;
    expect(getResult(scenario, service, runToEnd(scenario, service, { knobs }), false).text).toContain(text);
  });

  it('leaves waiting calls out of both the share and the label of the shop', () => {
    const { view, result } = simulate(payments, { down: 0, lost: 40 });
    expect(result.requests.inProgress).toBeGreaterThan(0);
    expect([result.numbers.share, view.nodes[0]?.label]).toEqual([61, '162 of 267 answered']);
  });

  it('does not reuse call IDs after a restart', () => {
    const { history } = simulate(payments, {}, ['shop', 'restart', 1000]);
    const ids = history.flatMap((item) =>
      item.type === 'recorded' && item.record.kind === 'request' ? [item.record.id] : [],
    );
    expect(ids.length).toBeGreaterThan(200);
    expect(new Set(ids).size).toBe(ids.length);
  });
});

describe('reconnecting phones', () => {
  const random = { wait: 'full jitter' };
  itReports({ ...reconnectStorm, spec: 'reconnect' }, [
    [{}, [], 'degraded: 100 phones made 250 calls. The last was back after 12.3 s.'],
    [random, [], 'ok: 100 phones made 176 calls. The last was back after 6.4 s.'],
    [
      { phones: 120 },
      [],
      'degraded: 100 of 120 phones reconnected. 20 are still retrying. Equal waits kept them in 4 waves, and at most 25 got in each time.',
    ],
    [{}, [['phones', 'crash', 0]], 'untested: No work was done'],
    [{}, [['phones', 'crash', 2000]], 'ok: 25 of 100 phones reconnected, after 100 calls.'],
    [random, [['phones', 'restart', 2000]], /: 100 phones made \d+ calls/],
    [random, [['phones', 'restart', 8000]], 'ok: 100 phones made 176 calls.'],
  ]);
});

it.each<[object, Knobs, readonly Fault[], string]>([
  [payments, {}, [], 'Payments was down, and the shop kept calling.'],
  [
    payments,
    { breaker: true },
    [],
    'Payments was down. The breaker stopped 107 calls, 22 after the restart.',
  ],
  [reconnectStorm, {}, [], 'Equal waits kept them in 4 waves, and at most 25 got in each time.'],
  [
    reconnectStorm,
    { down: 2, wait: 'fixed' },
    [],
    'No call of the first wave got in, and equal waits kept them in 5 waves.',
  ],
  [sharedWorkers, {}, [], 'Reviews hold all 6 workers, and orders wait in the same queue.'],
  [sharedWorkers, { pools: 'split' }, [], 'Reviews could take only their own 3 workers.'],
])('explains case %#, without the name of a parameter', (scenario, knobs, faults, why) => {
  const { result, line } = simulate(scenario, knobs, ...faults);
  expect(result.why).toBe(why);
  expect(line).not.toMatch(/[a-z][A-Z]/);
});

describe('a bulkhead', () => {
  const split = { pools: 'split' };
  itReports({ ...sharedWorkers, spec: 'bulkhead' }, [
    [{ slower: 1 }, [], 'ok: No order failed. All visitors saw reviews.'],
    [
      {},
      [],
      'degraded: 254 orders went unconfirmed. 261 visitors saw no reviews. Reviews hold all 6 workers, and orders wait in the same queue.',
    ],
    [split, [], 'degraded: No order failed. 266 visitors saw no reviews.'],
    [split, [['customers', 'crash', 2000]], 'degraded: Only 58 orders came in. 266 visitors saw no reviews.'],
    [split, [['reviews', 'restart', 4000]], 'violated: stuck: Reviews won’t recover: 3 workers are blocked.'],
    [
      {},
      [['reviews', 'crash', 4000]],
      'violated: stuck: Orders and reviews won’t recover: 6 workers are blocked.',
    ],
    [{}, [['shop', 'partition', 2000]], /^degraded: /],
  ]);
});
