/** Compares the metrics of real protocols with the counters in their nodes' own state. */

import { describe, expect, it } from 'vitest';
import { getDefaultBucketWidth } from '#/engine/metrics/metrics-accumulator';
import { computeTotals } from '#/engine/metrics/totals';
import { runToEnd } from '#/engine/runs/finished-run';
import { IncrementalRun, simulateFullRun } from '#/engine/runs/full-run';
import { buildConfig } from '#/engine/scenario/build-config';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { MAX_TIME_US, Recording, type View } from '#/engine/sim';
import cascadingHighLoadData from '../cascade/high-load.fixture';
import { loadProtocol } from '../load-protocol';
import serviceData from '../service/scenarios/service';

interface Pool {
  readonly [counter: string]: number;
}
interface Counters {
  readonly client: Record<'callCount' | 'attempts' | 'answered' | 'abandoned', number>;
  readonly pool: Pool;
}

const service: Scenario = schema.parse(serviceData);
const module = await loadProtocol('service');

function readCounters({ nodes }: View): Counters {
  const [client, server] = ['client', 'service'].map((id) => nodes.find((n) => n.id === id)?.state);
  const { pools } = server as { pools: Record<string, Pool> };
  const pool: Record<string, number> = {};
  for (const counters of Object.values(pools)) {
    for (const [name, value] of Object.entries(counters)) pool[name] = (pool[name] ?? 0) + value;
  }
  return { client: client as Counters['client'], pool };
}

const variants: readonly Variant[] = [1, 2, 3, 4, 5, 6].map((seed) => ({
  seed,
  params: {
    callsPerSecond: 8 * seed,
    workDistribution: seed % 2 ? 'exponential' : 'long-tailed',
    breaker: seed === 4,
  },
  script: [{ at: 4_000_000, command: { verb: 'set' as const, param: 'workers', value: 1 + (seed % 4) } }],
}));

describe('service metrics', () => {
  it.each(variants)('match the nodes’ own counters with seed $seed', (variant) => {
    const { metrics, view } = simulateFullRun(service, module, variant);
    if (!metrics) throw new Error('Expected the service protocol to report metrics.');
    const { users, nodes } = computeTotals(metrics, 0, service.stop.atUs);
    const { client, pool } = readCounters(view);
    const server = nodes['service' as keyof typeof nodes];
    expect(users.callsStarted).toBe(client.callCount);
    expect(users.tries).toBe(client.attempts);
    expect([users.ok, users.failed + users.unknown]).toEqual([client.answered, client.abandoned]);
    expect(server?.arrived).toBe(pool.arrived);
    expect(server?.finished).toBe(pool.finished);
    expect(server?.rejected).toBe((pool.rejectedFull ?? 0) + (pool.rejectedLate ?? 0));
    // The pool's integrals stop at its last event, so extend them to the end of the run.
    const remainingUs = service.stop.atUs - (pool.updatedAtUs ?? 0);
    expect(server?.busyUs).toBe((pool.busyIntegralUs ?? 0) + remainingUs * (pool.busy ?? 0));
    const inSystemUs = (pool.jobIntegralUs ?? 0) + remainingUs * ((pool.arrived ?? 0) - countDeparted(pool));
    const queueUs = Math.round((server?.queueMean ?? 0) * service.stop.atUs);
    expect(queueUs + (server?.busyUs ?? 0)).toBe(inSystemUs);
  });

  const countDeparted = ({ finished = 0, rejectedFull = 0, rejectedLate = 0 }: Pool): number =>
    finished + rejectedFull + rejectedLate;

  it('contain the exact latencies of user calls', () => {
    const calls = Array.from({ length: 50 }, (_, i) => ({
      at: i * 200_000,
      node: 'client',
      op: { f: 'call' },
    }));
    const variant = schema.shape.workload.parse(calls);
    const { metrics, operations } = simulateFullRun(service, module, {
      params: { callsPerSecond: 0 },
      ...(variant ? { workload: variant } : {}),
    });
    const latencies = operations.flatMap((op) =>
      op.outcome === 'ok' ? [Number(op.completedAt) - op.invokedAt] : [],
    );
    const actual = metrics?.buckets.flatMap(({ nodes }) =>
      Object.values(nodes).flatMap((n) => n.latenciesUs),
    );
    const sortAscending = (list: readonly number[] = []) => [...list].sort((a, b) => a - b);
    expect(latencies.length).toBeGreaterThan(10);
    expect(sortAscending(actual)).toEqual(sortAscending(latencies));
  });
});

describe('simulateFullRun', () => {
  it('matches a traced run and is deterministic', () => {
    const traced = runToEnd(service, module);
    const full = simulateFullRun(service, module);
    expect(full.view).toEqual(traced.view);
    expect(full.operations).toEqual(traced.operations);
    expect(simulateFullRun(service, module)).toEqual(full);
  });

  it('gives the same result in batches, and never revises a bucket', () => {
    const run = new IncrementalRun(service, module);
    const snapshots: ReturnType<IncrementalRun['metrics']>[] = [];
    while (run.advance(100)) {
      snapshots.push(run.metrics());
    }
    const { metrics } = run.result();
    expect(metrics).toEqual(simulateFullRun(service, module).metrics);
    expect(snapshots.length).toBeGreaterThan(5);
    for (const snapshot of snapshots) {
      expect(snapshot?.buckets).toEqual(metrics?.buckets.slice(0, snapshot?.buckets.length));
    }
  });

  it('applies steps like a recording', () => {
    const recording = new Recording(buildConfig(service, module), module.protocol);
    recording.advance(2_000_000);
    recording.applyCommand(2_000_000, { verb: 'crash', node: 'service' as never, disk: 'kept' });
    recording.advance(3_000_000);
    recording.applyCommand(3_000_000, { verb: 'restart', node: 'service' as never });
    const end = recording.advance(MAX_TIME_US);
    const { steps } = recording;
    const full = simulateFullRun(service, module, {}, steps);
    expect(full.view.digest).toBe(recording.viewAt(end).digest);
    const downtimeLoad = computeTotals(full.metrics as never, 2_200_000, 3_000_000).users;
    expect([
      downtimeLoad.arrived,
      downtimeLoad.finished,
      downtimeLoad.busyUs,
      downtimeLoad.callsStarted > 0,
    ]).toEqual([0, 0, 0, true]);
    const stepAfterEnd = { ...steps[0], index: 1_000_000 } as (typeof steps)[number];
    expect(() => simulateFullRun(service, module, {}, [stepAfterEnd])).toThrow(
      'The run ends before its step',
    );
  });

  it('has no metrics if the protocol reports none, and stops at the event limit', async () => {
    const { meter: _, ...unmetered } = module;
    expect(simulateFullRun(service, unmetered).metrics).toBeNull();
    const shortScenario: Scenario = { ...service, stop: { ...service.stop, events: 500 } };
    const { view, metrics } = simulateFullRun(shortScenario, module);
    expect(view.index).toBe(500);
    expect(metrics?.buckets).toHaveLength(Math.floor(view.at / getDefaultBucketWidth(service.stop.atUs)));
  });
});

describe('cascade metrics', async () => {
  const cascading: Scenario = schema.parse(cascadingHighLoadData);
  const cascadeModule = await loadProtocol('cascade');
  const script = (seed: number): Scenario['script'] => [
    { at: 500_000, command: { verb: 'set', param: 'slowdown', value: 1 + seed } },
    { at: 2_000_000, command: { verb: 'set', param: 'workers', value: 8 * seed } },
  ];
  it.each([1, 2, 3, 4])('match the tiers’ own counters with seed %i', (seed) => {
    const scenario: Scenario = { ...cascading, script: script(seed), stop: { atUs: 4_000_000 } };
    const variant = { seed, params: { callsPerSecond: 150 * seed, userRetries: seed % 2 } };
    const { metrics, view } = simulateFullRun(scenario, cascadeModule, variant);
    const { users, nodes } = computeTotals(metrics as never, 0, scenario.stop.atUs);
    expect(users.callsStarted).toBeGreaterThan(300);
    let requestsSent = 0;
    for (const { id, role, state } of view.nodes) {
      const actual = nodes[id];
      if (role !== 'tier') {
        const { attempts, answered, abandoned } = state as Counters['client'];
        expect([actual?.tries, actual?.ok, (actual?.failed ?? 0) + (actual?.unknown ?? 0)]).toEqual([
          attempts,
          answered,
          abandoned,
        ]);
        requestsSent += attempts;
        continue;
      }
      const { pool, attempts } = state as { pool: Pool; attempts: number };
      const {
        arrived,
        finished,
        rejectedFull = 0,
        rejectedLate = 0,
        busy = 0,
        busyIntegralUs = 0,
        updatedAtUs = 0,
      } = pool;
      const remainingUs = scenario.stop.atUs - updatedAtUs;
      expect(actual).toMatchObject({
        arrived,
        finished,
        rejected: rejectedFull + rejectedLate,
        tries: attempts,
      });
      expect(actual?.busyUs).toBe(busyIntegralUs + remainingUs * busy);
      requestsSent += attempts;
    }
    expect(users.tries).toBe(requestsSent);
  });
});
