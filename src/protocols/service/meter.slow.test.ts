/** Checks that the meter's counts match the nodes' own counters, for random parameters and faults. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { LAYOUTS } from '#/engine/policies/bulkhead';
import { type Pool, QUEUE_ORDERS } from '#/engine/policies/pool';
import { BACKOFF_KINDS } from '#/engine/policies/retry';
import { type Command, type NodeView, nodeId, type SimulationConfig } from '#/engine/sim';
import { createMeteredRun, itMatchesNodeCounters, type MeteredRun, requireState } from '../meter.fixture';
import type { ClientState } from './client';
import { service } from './index';
import type { ServerState } from './server';

const [client, otherClient, server] = [nodeId('client'), nodeId('other'), nodeId('service')];

const paramsArbitrary = fc.record({
  arrivals: fc.constantFrom('open', 'closed'),
  callsPerSecond: fc.integer({ min: 20, max: 200 }),
  users: fc.integer({ min: 1, max: 40 }),
  thinkUs: fc.integer({ min: 20_000, max: 100_000 }),
  timeoutUs: fc.integer({ min: 1_000, max: 100_000 }),
  deadlineUs: fc.constantFrom(0, 50_000, 150_000),
  retries: fc.nat(3),
  backoff: fc.constantFrom(...BACKOFF_KINDS),
  backoffBaseUs: fc.nat(20_000),
  budget: fc.boolean(),
  budgetBurst: fc.nat(5),
  breaker: fc.boolean(),
  breakerWindow: fc.constant(8),
  breakerFailures: fc.constant(4),
  breakerOpenUs: fc.constant(100_000),
  workers: fc.integer({ min: 1, max: 4 }),
  workUs: fc.integer({ min: 100, max: 30_000 }),
  queueCapacity: fc.nat(10),
  order: fc.constantFrom(...QUEUE_ORDERS),
  shedsExpired: fc.boolean(),
  heavyPercent: fc.nat(30),
  layout: fc.constantFrom(...LAYOUTS),
});
type TestParams = typeof paramsArbitrary extends fc.Arbitrary<infer T> ? T : never;

const links = [client, otherClient].flatMap((id) => [
  { from: id, to: server },
  { from: server, to: id },
]);
const mildFaults: readonly (readonly [number, Command])[] = [
  [300_000, { verb: 'set', param: 'slowdown', value: 4 }],
  [700_000, { verb: 'set', param: 'slowdown', value: 1 }],
  [800_000, { verb: 'set', param: 'workers', value: 3 }],
  [500_000, { verb: 'invoke', node: client, op: { f: 'call' } }],
];
const severeFaults: typeof mildFaults = [
  ...mildFaults,
  [0, { verb: 'rule', links, rules: { loss: 0.05, duplicate: 0.05 } }],
  [400_000, { verb: 'crash', node: server, disk: 'kept' }],
  [450_000, { verb: 'restart', node: server }],
  [600_000, { verb: 'crash', node: client, disk: 'kept' }],
  [650_000, { verb: 'restart', node: client }],
  [700_000, { verb: 'pause', node: server }],
  [750_000, { verb: 'resume', node: server }],
];

function run(
  params: TestParams,
  seed: number,
  script: typeof mildFaults,
  extraNodes: SimulationConfig['nodes'] = [],
) {
  const config: SimulationConfig = {
    seed,
    nodes: [
      { id: client, role: 'client' },
      { id: otherClient, role: 'client' },
      { id: server, role: 'service' },
      ...extraNodes,
    ],
    links: [client, otherClient, ...extraNodes.map(({ id }) => id)].map((id) => ({ between: [id, server] })),
    params,
    script: script.map(([at, command]) => ({ at, command })),
    stop: { atUs: 1_000_000 },
  };
  return createMeteredRun(service, config);
}

const getPools = ([, , serviceNode]: readonly NodeView[]): Pool[] =>
  Object.values(requireState<ServerState>(serviceNode).pools);

function expectCountersMatch({ simulation, listener }: MeteredRun): void {
  const { nodes } = simulation.view();
  for (const node of nodes.slice(0, 2)) {
    const { id } = node;
    const { callCount, attempts, answered, abandoned, breaker } = requireState<ClientState>(node);
    const counters = listener.getCounters(id);
    const endedCalls = { ok: counters.ok, abandoned: counters.failed + counters.unknown };
    expect({
      called: counters.callsStarted,
      attempts: counters.attempts,
      ...endedCalls,
      mode: counters.breaker,
    }).toEqual({
      called: callCount,
      attempts,
      ok: answered,
      abandoned,
      mode: breaker.mode,
    });
  }
  const sum = (count: (pool: Pool) => number) =>
    getPools(nodes).reduce((total, pool) => total + count(pool), 0);
  const { arrived, rejected, started, finished, workers } = listener.getCounters(server);
  expect({ arrived, refused: rejected, started, finished, workers }).toEqual({
    arrived: sum((pool) => pool.arrived),
    refused: sum((pool) => pool.rejectedFull + pool.rejectedLate),
    started: sum((pool) => pool.finished + pool.busy),
    finished: sum((pool) => pool.finished),
    workers: 3,
  });
}

itMatchesNodeCounters(
  'matches the node counters without network faults',
  paramsArbitrary,
  (params, seed) => run(params, seed, mildFaults),
  expectCountersMatch,
);
itMatchesNodeCounters(
  'matches the node counters under loss, duplication, crashes and pauses',
  paramsArbitrary,
  (params, seed) => run(params, seed, severeFaults),
  expectCountersMatch,
);

itMatchesNodeCounters(
  'matches the node counters when heavy jobs wait for a dependency',
  paramsArbitrary,
  (params, seed) => run(params, seed, severeFaults, [{ id: nodeId('reviews'), role: 'dependency' }]),
  expectCountersMatch,
);

it('counts work as useful only if its client is still waiting', () => {
  let totalUseful = 0;
  fc.assert(
    fc.property(paramsArbitrary, fc.nat(), (params, seed) => {
      const { simulation, listener } = run(params, seed, mildFaults);
      let usefulCount = 0;
      for (
        let previousView = simulation.view();
        simulation.index < 400 && simulation.next();
        previousView = simulation.view()
      ) {
        const previous = requireState<ServerState>(previousView.nodes[2]);
        const current = requireState<ServerState>(simulation.view().nodes[2]);
        for (const [id, { from, call, pool }] of Object.entries(previous.origins)) {
          if (id in current.origins || !(id in previous.pools[pool].running)) continue;
          const caller = requireState<ClientState>(previousView.nodes.find((node) => node.id === from));
          if (call in caller.calls) usefulCount++;
        }
      }
      expect(listener.getCounters(server).useful).toBe(usefulCount);
      totalUseful += usefulCount;
    }),
    // Seeded, because a few random runs may happen to do no useful work at all.
    { numRuns: 10, seed: 1 },
  );
  expect(totalUseful).toBeGreaterThan(0);
});

it('fails the comparison if one extra request is counted', () => {
  const params = fc.sample(paramsArbitrary, { numRuns: 1, seed: 1 })[0] as TestParams;
  const metered = run(params, 1, mildFaults);
  metered.simulation.run();
  metered.listener.onArrival(server);
  expect(() => expectCountersMatch(metered)).toThrow();
});
