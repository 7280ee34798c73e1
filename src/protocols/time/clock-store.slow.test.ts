/** Checks exactly when the store loses writes, with each kind of timestamp. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { judgeRun } from '#/engine/results/judge-run';
import { getScenarioChecks } from '#/engine/results/properties';
import { runToEnd } from '#/engine/runs/finished-run';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import type { View } from '#/engine/sim';
import {
  type Command,
  extractOperations,
  type Json,
  nodeId,
  Simulation,
  type SimulationConfig,
} from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { judgeSimulation } from '../judge-simulation.fixture';
import { loadProtocol } from '../load-protocol';
import { isErrorWithinBound } from './clock-error.fixture';
import { clockStore } from './clock-store';
import { getCells } from './replica';
import scenarioData from './scenarios/clock-store';
import ntpData from './scenarios/ntp';
import type { Measurement } from './stopwatch';
import { endedBefore } from './writes';

/** Formats each replica's values: "A 2, B 2". */
const formatValues = (view: View): string =>
  getRoleNodes(view, 'replica')
    .map((node) => {
      const cells = Object.entries(getCells(getNodeDisk(node)));
      const text = cells.map(([key, { value }]) => (key === '' ? '' : `${key} = `) + formatValue(value));
      return `${node.id} ${text.join(' and ') || 'nothing'}`;
    })
    .join(', ');

const msToUs = (milliseconds: number) => milliseconds * 1_000;
const nodeIds = ['A', 'B', 'alice', 'bob'].map(nodeId);
const [A, B, alice, bob] = nodeIds as [
  (typeof nodeIds)[0],
  (typeof nodeIds)[0],
  (typeof nodeIds)[0],
  (typeof nodeIds)[0],
];

interface Options {
  readonly skew?: number;
  readonly timestamps?: 'wall clock' | 'hybrid';
  readonly replicaLatencyMs?: number;
  readonly params?: SimulationConfig['params'];
  readonly calls?: readonly (readonly [at: number, client: typeof alice, f: string, value?: Json])[];
  readonly script?: readonly { at: number; command: Command }[];
  readonly rules?: SimulationConfig['links'][number]['rules'];
  readonly seed?: number;
}

/** B's clock is `skew` ms behind A's. Client links take 1 ms, and the replica link `replicaLatencyMs`. */
function run(options: Options) {
  const {
    skew = 0,
    timestamps = 'wall clock',
    replicaLatencyMs = 500,
    params = {},
    calls = [],
    script = [],
    rules,
    seed = 1,
  } = options;
  const clientRules = rules ?? { latency: { profile: 'constant', us: msToUs(1) } };
  const config: SimulationConfig = {
    seed,
    nodes: [
      { id: A, role: 'replica' },
      { id: B, role: 'replica', offsetUs: msToUs(-skew) },
      { id: alice, role: 'client' },
      { id: bob, role: 'client' },
    ],
    links: [
      ...[alice, bob].flatMap((client) =>
        [A, B].map((replica) => ({ between: [client, replica] as const, rules: clientRules })),
      ),
      { between: [A, B], rules: rules ?? { latency: { profile: 'constant', us: msToUs(replicaLatencyMs) } } },
    ],
    durable: { [alice]: { home: 'A' }, [bob]: { home: 'B' } },
    params: { timestamps, ...params },
    workload: calls.map(([at, node, f, value]) => ({
      at: msToUs(at),
      node,
      op: { f, value: value ?? null },
    })),
    script,
    stop: { atUs: msToUs(20_000) },
  };
  const simulation = new Simulation(config, clockStore.protocol, { history: [] }).run();
  const [view, operations] = [simulation.view(), extractOperations(simulation.trace)];
  const holds = (name: string) => judgeSimulation(simulation, clockStore).findViolation(name) === null;
  /** Whether no replica holds a write that its client has replaced with a later, acknowledged one. */
  const hasOwnWritesInOrder = getRoleNodes(view, 'replica').every((node) => {
    const stored = operations.find(({ id }) => id === getCells(getNodeDisk(node))['']?.call);
    return !operations.some(
      (op) =>
        op.f === 'write' &&
        op.outcome === 'ok' &&
        (!stored || (stored.node === op.node && endedBefore(stored, op))),
    );
  });
  return { view, operations, trace: simulation.trace, holds, hasOwnWritesInOrder };
}

/** Alice writes 1 at A; `gapMs` later, `secondClient` writes 2 at B. */
const createTwoWrites = (gapMs: number, secondClient = bob): Options => ({
  calls: [
    [1_000, alice, 'write', 1],
    [1_000 + gapMs, secondClient, 'write', 2],
  ],
  params: { roundRobin: secondClient === alice },
});

describe('wall-clock timestamps', () => {
  it('lose an acknowledged write exactly when the skew exceeds the gap', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 3, max: 400 }),
        fc.nat(800),
        fc.constantFrom(alice, bob),
        (gapMs, skew, secondClient) => {
          const { view, operations, holds } = run({ ...createTwoWrites(gapMs, secondClient), skew });
          expect(operations.map((op) => op.outcome)).toEqual(['ok', 'ok']);
          // Ties are broken by name, so B wins.
          const lost = skew > gapMs;
          expect(formatValues(view)).toBe(lost ? 'A 1, B 1' : 'A 2, B 2');
          expect(holds('no write loses to an older one')).toBe(!lost);
          expect(holds('replicas agree')).toBe(true);
        },
      ),
      { numRuns: 60 },
    );
  });
  it('lose a write on a single replica whose clock steps back', () => {
    const calls = [
      [1_000, alice, 'write', 1],
      [1_200, alice, 'write', 2],
    ] as const;
    const createClockStep = (stepMs: number) => [
      { at: msToUs(1_100), command: { verb: 'clock', node: A, stepUs: msToUs(stepMs) } as Command },
    ];
    expect(run({ calls, script: createClockStep(-201) }).hasOwnWritesInOrder).toBe(false);
    expect(run({ calls, script: createClockStep(-199) }).hasOwnWritesInOrder).toBe(true);
    expect(run({ calls, script: createClockStep(-201), timestamps: 'hybrid' }).hasOwnWritesInOrder).toBe(
      true,
    );
  });
});

describe('hybrid timestamps', () => {
  it('preserve one client’s write order under any skew', () => {
    fc.assert(
      fc.property(fc.integer({ min: 3, max: 400 }), fc.nat(800), (gapMs, skew) => {
        const { view, holds } = run({ ...createTwoWrites(gapMs, alice), skew, timestamps: 'hybrid' });
        expect(formatValues(view)).toBe('A 2, B 2');
        expect(holds('no write loses to an older one')).toBe(true);
      }),
      { numRuns: 40 },
    );
  });
  it('order another client’s write only once its replica has received the first', () => {
    const lost = (replicaLatencyMs: number) =>
      !run({ ...createTwoWrites(100), skew: 300, timestamps: 'hybrid', replicaLatencyMs }).holds(
        'no write loses to an older one',
      );
    expect([lost(90), lost(110)]).toEqual([false, true]);
  });
  it('preserve each client’s write order under random faults, unlike wall clocks', () => {
    const createOrderProperty = (timestamps: Options['timestamps']) =>
      fc.property(
        fc.integer(),
        fc.array(
          fc.record({
            at: fc.integer({ min: 100, max: 4_000 }),
            node: fc.constantFrom(A, B),
            stepMs: fc.integer({ min: -900, max: 900 }),
          }),
          {
            maxLength: 8,
          },
        ),
        fc.array(
          fc.record({ at: fc.integer({ min: 100, max: 4_000 }), client: fc.constantFrom(alice, bob) }),
          {
            maxLength: 10,
          },
        ),
        (seed, clockSteps, writes) => {
          const { holds, hasOwnWritesInOrder } = run({
            seed,
            timestamps: timestamps ?? 'hybrid',
            params: { roundRobin: true },
            rules: {
              latency: { profile: 'uniform', minUs: msToUs(1), maxUs: msToUs(90) },
              loss: 0.15,
              duplicate: 0.2,
              reorder: 0.2,
            },
            calls: writes.map(({ at, client }, i) => [at, client, 'write', i + 1]),
            script: clockSteps.map(({ at, node, stepMs }) => ({
              at: msToUs(at),
              command: { verb: 'clock', node, stepUs: msToUs(stepMs) },
            })),
          });
          return hasOwnWritesInOrder && holds('replicas agree');
        },
      );
    fc.assert(createOrderProperty('hybrid'), { numRuns: 150 });
    expect(fc.check(createOrderProperty('wall clock'), { numRuns: 150, seed: 3 }).failed).toBe(true);
  });
});

describe('a write that follows another before it has replicated', () => {
  const runDependentWrites = (params: SimulationConfig['params'], script: readonly object[] = []) => {
    const scenario = schema.parse({
      ...scenarioData,
      workload: [{ id: 'first', at: msToUs(1_000), node: alice, op: { f: 'write', value: 1 } }],
      script: [
        {
          when: { type: 'completed', op: 'first' },
          afterUs: msToUs(1),
          command: { verb: 'invoke', node: bob, op: { f: 'write', value: 2 } },
        },
      ],
    }) as Scenario;
    const { view, operations } = runToEnd(scenario, clockStore, { params, script } as never);
    return [
      formatValues(view),
      ...operations.map(({ invokedAt, completedAt }) => Number(completedAt) - invokedAt),
    ];
  };
  it('is lost to a slow clock, even with hybrid timestamps', () => {
    expect(runDependentWrites({})).toEqual(['A 1, B 1', msToUs(20), msToUs(20)]);
    expect(runDependentWrites({ timestamps: 'hybrid' })).toEqual(['A 1, B 1', msToUs(20), msToUs(20)]);
  });
  it('survives if the commit wait is at least the skew minus the 21 ms of message delay', () => {
    expect(runDependentWrites({ commitWaitUs: msToUs(179) })).toEqual(['A 2, B 2', msToUs(199), msToUs(199)]);
    expect(runDependentWrites({ commitWaitUs: msToUs(178) })).toEqual(['A 1, B 1', msToUs(198), msToUs(198)]);
  });
  it('survives with a timestamp oracle, despite duplicated messages', () => {
    const duplicate = (kind: string, from: string, to: string) => ({
      when: { type: 'sent', kind },
      afterUs: msToUs(1),
      command: { verb: 'duplicate', message: { from, to, kind, nth: 1 } },
    });
    const duplicates = [
      duplicate('write', 'alice', 'A'),
      duplicate('time request', 'A', 'time'),
      duplicate('time', 'time', 'A'),
    ];
    expect(runDependentWrites({ timestamps: 'oracle' })).toEqual(['A 2, B 2', msToUs(40), msToUs(40)]);
    expect(runDependentWrites({ timestamps: 'oracle' }, duplicates)).toEqual([
      'A 2, B 2',
      msToUs(40),
      msToUs(40),
    ]);
  });
  it('is not stored if the oracle is unreachable', () => {
    const links = [{ from: A, to: 'time' }];
    const [stored] = runDependentWrites({ timestamps: 'oracle' }, [
      { at: 0, command: { verb: 'cut', links } },
    ]);
    expect(stored).toBe('A 2, B 2');
  });
});

describe('clock sync', () => {
  it('starts when enabled, even mid-run', () => {
    const scenario: Scenario = schema.parse(scenarioData);
    const getPollTimes = (variant: object) =>
      runToEnd(scenario, clockStore, variant).trace.flatMap((entry) =>
        entry.type === 'sent' && entry.kind === 'time request' ? [entry.at] : [],
      );
    const enableSync = { at: 4_500_000, command: { verb: 'set', param: 'discipline', value: 'watch' } };
    expect(getPollTimes({})).toEqual([]);
    expect(getPollTimes({ params: { discipline: 'watch' } })[0]).toBe(1_000_000);
    // The replicas notice the change at the 5 s gossip, and poll one interval later.
    expect(getPollTimes({ script: [enableSync] })[0]).toBe(6_000_000);
  });
});

describe('requests', () => {
  it('are deduplicated', () => {
    const message = { from: alice, to: A, kind: 'write', nth: 1 };
    const script = [{ at: msToUs(1_000) + 500, command: { verb: 'duplicate', message } as Command }];
    const { trace } = run({ calls: [[1_000, alice, 'write', 1]], script });
    expect(trace.filter((entry) => entry.type === 'delivered' && entry.kind === 'write')).toHaveLength(2);
    expect(trace.filter((entry) => entry.type === 'persisted' && entry.node === A)).toHaveLength(1);
  });
  it('fail if unsupported, and have an unknown outcome on timeout', () => {
    const cut: Command = { verb: 'cut', links: [{ from: alice, to: A }] };
    const { operations } = run({
      calls: [
        [100, alice, 'fly'],
        [200, alice, 'read'],
        [300, alice, 'write', 5],
      ],
      script: [{ at: msToUs(250), command: cut }],
    });
    expect(
      operations.map(({ outcome, observation }) => [outcome, observation?.value ?? observation?.as]),
    ).toEqual([
      ['failed', 'there is no fly here'],
      ['ok', 'value'],
      ['unknown', 'timeout'],
    ]);
  });
});

describe('scenarios', () => {
  it.each([
    ['clock-store', scenarioData],
    ['ntp', ntpData],
  ])('%s is valid and keeps its checks under every discipline', async (name, data) => {
    const scenario: Scenario = schema.parse(data);
    const module = await loadProtocol(scenario.protocol);
    expect([scenario.name, validateScenario(scenario, module)]).toEqual([name, []]);
    for (const discipline of module.choices.discipline ?? []) {
      const finished = runToEnd(scenario, module, { params: { discipline } });
      expect(isErrorWithinBound(finished.view)).toBe(true);
      for (const check of getScenarioChecks(scenario, module))
        expect(judgeRun(scenario, module, finished).findViolation(check)).toBeNull();
    }
  });
  it('clock-store loses the write unless clocks are stepped or timestamps are hybrid', async () => {
    const scenario: Scenario = schema.parse(scenarioData);
    const lost = (knobs: Record<string, string>) => {
      const { findViolation } = judgeRun(scenario, clockStore, runToEnd(scenario, clockStore, { knobs }));
      return findViolation('no write loses to an older one') !== null;
    };
    expect(lost({})).toBe(true);
    expect(lost({ timestamps: 'hybrid' })).toBe(false);
    expect(lost({ discipline: 'step' })).toBe(false);
    expect(lost({ discipline: 'slew' })).toBe(true);
  });
  it('ntp measures a negative duration at A, whose clock stays 20 ms off', async () => {
    const scenario: Scenario = schema.parse(ntpData);
    const { view } = runToEnd(scenario, await loadProtocol('ntp'));
    const [first] = extractOperations(runToEnd(scenario, await loadProtocol('ntp')).trace).map(
      ({ observation }) => observation?.value,
    );
    const { wallUs, monotonicUs } = first as Measurement;
    // The result is rounded, because the clock also drifts by 0.2 ms in the preceding second.
    expect([Math.round(wallUs / 1000), monotonicUs]).toEqual([-20, 40_000]);
    expect((view.nodes[1]?.wall as number) - (view.nodes[0]?.wall as number)).toBeGreaterThanOrEqual(20_000);
  });
});
