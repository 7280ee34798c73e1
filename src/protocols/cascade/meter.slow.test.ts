/** Checks that the meter's counts match the nodes' own counters, for random parameters and faults. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { getNodeState } from '#/engine/contracts/selectors';
import { QUEUE_ORDERS } from '#/engine/policies/pool';
import { BACKOFF_KINDS } from '#/engine/policies/retry';
import { type Command, type NodeView, nodeId } from '#/engine/sim';
import { getCaseCount } from '#/engine/sim/testing/sample.fixture';
import { createMeteredRun, itMatchesNodeCounters, type MeteredRun, requireState } from '../meter.fixture';
import { createChainConfig, NODE_IDS } from './chain.fixture';
import type { ClientState } from './client';
import { cascade } from './index';
import type { TierState } from './tier';

const arbitraryParams = fc.record({
  arrivals: fc.constantFrom('open', 'closed'),
  callsPerSecond: fc.integer({ min: 50, max: 400 }),
  users: fc.integer({ min: 1, max: 60 }),
  thinkUs: fc.integer({ min: 0, max: 100_000 }),
  userTimeoutUs: fc.integer({ min: 1_000, max: 200_000 }),
  userRetries: fc.nat(2),
  deadlineUs: fc.constantFrom(0, 50_000, 150_000),
  workers: fc.integer({ min: 1, max: 20 }),
  workUs: fc.integer({ min: 100, max: 20_000 }),
  databaseWorkers: fc.integer({ min: 1, max: 4 }),
  databaseWorkUs: fc.integer({ min: 100, max: 30_000 }),
  queueCapacity: fc.nat(40),
  order: fc.constantFrom(...QUEUE_ORDERS),
  timeoutUs: fc.integer({ min: 1_000, max: 80_000 }),
  retries: fc.nat(3),
  backoff: fc.constantFrom(...BACKOFF_KINDS),
  backoffBaseUs: fc.integer({ min: 0, max: 20_000 }),
  budget: fc.boolean(),
  budgetBurst: fc.nat(10),
  breaker: fc.boolean(),
  breakerWindow: fc.constant(10),
  breakerFailures: fc.constant(5),
  breakerOpenUs: fc.constant(200_000),
  propagatesDeadline: fc.boolean(),
  shedsExpired: fc.boolean(),
});
type TestParams = typeof arbitraryParams extends fc.Arbitrary<infer T> ? T : never;

const [users, web, orders, database] = [nodeId('users'), nodeId('web'), nodeId('orders'), nodeId('database')];
const mildFaults: readonly (readonly [number, Command])[] = [
  [300_000, { verb: 'set', param: 'slowdown', value: 4 }],
  [700_000, { verb: 'set', param: 'slowdown', value: 1 }],
  [800_000, { verb: 'set', param: 'databaseWorkers', value: 2 }],
];
const links = NODE_IDS.slice(1).flatMap((to, i) => {
  const from = NODE_IDS[i] ?? to;
  return [
    { from, to },
    { from: to, to: from },
  ];
});
const severeFaults: readonly (readonly [number, Command])[] = [
  ...mildFaults,
  [0, { verb: 'rule', links, rules: { loss: 0.05, duplicate: 0.05 } }],
  [400_000, { verb: 'crash', node: database, disk: 'kept' }],
  [450_000, { verb: 'restart', node: database }],
  [500_000, { verb: 'crash', node: web, disk: 'kept' }],
  [520_000, { verb: 'restart', node: web }],
  [600_000, { verb: 'crash', node: users, disk: 'kept' }],
  [610_000, { verb: 'restart', node: users }],
  [650_000, { verb: 'pause', node: orders }],
  [700_000, { verb: 'resume', node: orders }],
];

/** Uses the nodes' states to decide whether every caller of a job, up to the user, is still waiting. */
function isAwaited(
  nodes: readonly NodeView[],
  request: { from: string; call: number; attempt: number },
): boolean {
  const state = getNodeState<ClientState & TierState>(nodes.find(({ id }) => id === request.from));
  if (state === null) return false;
  const call = state.calls ? state.calls[request.call] : state.pool.running[request.call];
  if (!call?.isAwaitingReply || call.attempts !== request.attempt) return false;
  return 'from' in call ? isAwaited(nodes, call) : true;
}

const createRun = (runParams: TestParams, seed: number, script: typeof mildFaults) =>
  createMeteredRun(cascade, createChainConfig({ params: runParams, script, seed, untilUs: 1_000_000 }));

function expectCountersToMatch({ simulation, listener }: MeteredRun): void {
  for (const node of simulation.view().nodes) {
    const { id, role } = node;
    const counters = listener.getCounters(id);
    if (role === 'client') {
      const { lastId, idBase, attempts, answered, abandoned } = requireState<ClientState>(node);
      const { callsStarted, ok, failed, unknown } = counters;
      expect({ callsStarted, attempts: counters.attempts, ok, abandoned: failed + unknown }).toEqual({
        callsStarted: lastId - idBase,
        attempts,
        ok: answered,
        abandoned,
      });
      continue;
    }
    const { pool, attempts, failed, breaker } = requireState<TierState>(node);
    const { arrived, rejected, started, finished, breaker: mode } = counters;
    expect({ arrived, refused: rejected, started, finished, attempts: counters.attempts, mode }).toEqual({
      arrived: pool.arrived,
      refused: pool.rejectedFull + pool.rejectedLate,
      finished: pool.finished,
      started: pool.finished + pool.busy,
      attempts,
      mode: breaker.mode,
    });
    expect(counters.useful).toBeLessThanOrEqual(finished - failed);
    const runningCount = Object.values(pool.running).length;
    expect(counters.started - counters.finished).toBe(runningCount);
  }
}

itMatchesNodeCounters(
  'matches the node counters without network faults',
  arbitraryParams,
  (runParams, seed) => createRun(runParams, seed, mildFaults),
  expectCountersToMatch,
);
itMatchesNodeCounters(
  'matches the node counters under loss, duplication, crashes and pauses',
  arbitraryParams,
  (runParams, seed) => createRun(runParams, seed, severeFaults),
  expectCountersToMatch,
);

it('counts work as useful only if all of its callers are still waiting', () => {
  fc.assert(
    fc.property(arbitraryParams, fc.nat(), (runParams, seed) => {
      const { simulation, listener } = createRun(runParams, seed, mildFaults);
      const usefulCounts = new Map(NODE_IDS.map((id) => [id, 0]));
      // Compare the views before and after each event, to find the job that finished and the state of its
      // callers at that time.
      for (
        let before = simulation.view();
        simulation.now < 400_000 && simulation.next();
        before = simulation.view()
      ) {
        for (const [i, node] of simulation.view().nodes.entries()) {
          const { id, role } = node;
          if (role !== 'tier') continue;
          const previous = requireState<TierState>(before.nodes[i]);
          const current = requireState<TierState>(node);
          if (current.pool.finished === previous.pool.finished || current.failed !== previous.failed)
            continue;
          const finishedJob = Object.values(previous.pool.running).find(
            (job) => !(job.id in current.pool.running),
          );
          if (finishedJob && isAwaited(before.nodes, finishedJob))
            usefulCounts.set(id, (usefulCounts.get(id) ?? 0) + 1);
        }
      }
      for (const [id, usefulCount] of usefulCounts) expect(listener.getCounters(id).useful).toBe(usefulCount);
    }),
    { numRuns: getCaseCount(5) },
  );
});
