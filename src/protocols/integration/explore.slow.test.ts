import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import type { ProtocolModule, Spec } from '#/engine/contracts';
import { buildHistory } from '#/engine/results/build-operation-history';
import { buildConfig } from '#/engine/scenario/build-config';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import {
  type Choice,
  extractOperations,
  nodeId,
  type OperationRecord,
  UntimedSimulation,
  type View,
} from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import registerData from '../register/scenarios/register';
import callData from '../rpc/scenarios/call';
import neitherData from '../rpc/scenarios/neither';
import twoPhaseCommitTlaData from '../two-phase-commit-tla/scenarios/two-phase-commit-tla';

const callScenario: Scenario = schema.parse(callData);
const registerScenario: Scenario = schema.parse(registerData);
const commitScenario: Scenario = schema.parse(twoPhaseCommitTlaData);
const [rpcModule, registerModule] = [await loadProtocol('rpc'), await loadProtocol('register')];
const commitModule = await loadProtocol('two-phase-commit-tla');

const cutLinks = ['B', 'C'].flatMap((node) => [
  { from: 'A', to: node },
  { from: node, to: 'A' },
]) as NonNullable<Scenario['explore']>['cut'];

/** Any replica answers. Alice writes at A and Bob reads at B, which is partitioned from A. */
const createPartitionedVariant = (bobReads: number) =>
  ({
    params: { policy: 'available' },
    workload: [
      { at: 0, node: nodeId('alice'), op: { f: 'write', value: 1 } },
      ...Array.from({ length: bobReads }, (_, i) => ({ at: i, node: nodeId('bob'), op: { f: 'read' } })),
    ],
  }) as Variant;

/** Serializes what a checker sees of a history: operations, results and real-time order. */
function serializeHistory(operations: readonly OperationRecord[]): string {
  const history = buildHistory('explored', operations, registerModule)?.operations ?? [];
  return history
    .map((op, i) => {
      const predecessors = history.flatMap((other, j) =>
        other.end !== null && other.end < op.start ? [operations[j]?.id] : [],
      );
      return `${operations[i]?.id} ${op.type} ${JSON.stringify(op.value)} ${op.outcome} after ${predecessors.sort().join(' ')}`;
    })
    .sort()
    .join('; ');
}

/** Reference implementation: walks every path and collects the final histories. */
function collectAllHistories(variant: Variant): Set<string> {
  const params = { ...registerScenario.explore?.params, ...variant.params };
  const config = buildConfig(registerScenario, registerModule, { ...variant, params });
  const noFaults = { maxLost: 0, maxDuplicated: 0, maxCrashes: 0 };
  const histories = new Set<string>();
  const crossesCut = (choice: Choice) =>
    choice.do === 'deliver' &&
    cutLinks?.some(({ from, to }) => choice.message.from === from && choice.message.to === to);
  const walk = (path: readonly Choice[]) => {
    const simulation = new UntimedSimulation(config, registerModule.protocol, noFaults);
    for (const choice of path) simulation.take(choice);
    const enabledChoices = simulation.choices().filter((choice) => !crossesCut(choice));
    if (enabledChoices.length === 0) histories.add(serializeHistory(extractOperations(simulation.trace)));
    for (const choice of enabledChoices) walk([...path, choice]);
  };
  walk([]);
  return histories;
}

/** Replaces the spec with one whose only property always holds, and reports each run that it measures. */
function withSpyProperty(
  onRun: (operations: readonly OperationRecord[], view: View) => void,
): ProtocolModule {
  const spy: Spec = {
    requests: { noun: ['call', 'calls'] },
    measure: ({ operations, view }) => onRun(operations, view),
    safety: { spy: { findViolation: () => null } },
    liveness: {},
  };
  return { ...registerModule, specs: { spy } };
}

describe('histories of explored runs', () => {
  it('keeps runs apart that reach the same state through different histories', () => {
    const histories = new Set<string>();
    const states = new Set<string>();
    const spy = withSpyProperty((operations, view) => {
      histories.add(serializeHistory(operations));
      states.add(JSON.stringify(view.nodes.map((n) => [n.state, n.durable])));
    });
    const variant = createPartitionedVariant(1);
    const exploration = exploreScenario(registerScenario, spy, {
      variant,
      bounds: { cut: cutLinks },
      properties: ['spy'],
    });
    expect(exploration.complete).toBe(true);
    expect(histories).toEqual(collectAllHistories(variant));
    // The write ends before, during or after the read: three histories with one final state.
    expect([histories.size, states.size]).toEqual([3, 1]);
  });

  it('finds order violations that merging states would hide', () => {
    const [variant, bounds] = [createPartitionedVariant(1), { cut: cutLinks }];
    const withoutProperties = exploreScenario(registerScenario, registerModule, { variant, bounds });
    const exploration = exploreScenario(registerScenario, registerModule, {
      variant,
      bounds,
      properties: ['linearizable'],
    });
    expect(withoutProperties.terminalStates).toBe(1);
    expect(exploration.terminalStates).toBeGreaterThan(withoutProperties.terminalStates);
    const violations = exploration.violations.linearizable?.count ?? 0;
    expect(violations).toBeGreaterThan(0);
    expect(violations).toBeLessThan(exploration.terminalStates);
  });

  it('preserves real-time order in an untimed run', () => {
    const config = buildConfig(registerScenario, registerModule, {
      ...createPartitionedVariant(1),
      params: { ...registerScenario.explore?.params, policy: 'available' },
    });
    const simulation = new UntimedSimulation(config, registerModule.protocol, {
      maxLost: 0,
      maxDuplicated: 0,
      maxCrashes: 0,
    });
    const take = (description: string) => {
      const choice = simulation
        .choices()
        .find(
          (c) => ('node' in c ? `${c.do} ${c.node}` : `${c.message.kind} to ${c.message.to}`) === description,
        );
      if (!choice) throw new Error(`${description} is not an enabled choice.`);
      simulation.take(choice);
    };
    for (const step of ['invoke bob', 'invoke alice', 'write to A', 'answer to alice', 'read to B'])
      take(step);
    take('answer to bob');
    expect(serializeHistory(extractOperations(simulation.trace))).toBe(
      'alice/1 write 1 ok after ; bob/1 read 0 ok after ',
    );
    simulation.restore(
      new UntimedSimulation(config, registerModule.protocol, simulation.budgets).checkpoint(),
      [],
    );
    for (const step of ['invoke alice', 'write to A', 'answer to alice', 'invoke bob', 'read to B'])
      take(step);
    take('answer to bob');
    expect(serializeHistory(extractOperations(simulation.trace))).toBe(
      'alice/1 write 1 ok after ; bob/1 read 0 ok after alice/1',
    );
  });
});

/** Reference implementation: breadth-first search over fully serialized states. */
function exploreNaively(simulation: UntimedSimulation): {
  states: number;
  edges: number;
  terminalStates: number;
} {
  const keys = new Set([simulation.stateKey()]);
  const queue = [simulation.checkpoint()];
  let [edges, terminalStates] = [0, 0];
  for (const state of queue) {
    const choices = simulation.restore(state).choices();
    if (choices.length === 0) terminalStates++;
    const pending = [...choices].reverse();
    for (let choice = pending.pop(); choice; choice = pending.pop()) {
      simulation.restore(state);
      const handlerStats = simulation.take(choice);
      edges++;
      pending.push(...simulation.alternatives(choice, handlerStats));
      if (keys.has(simulation.stateKey())) continue;
      keys.add(simulation.stateKey());
      queue.push(simulation.checkpoint());
    }
  }
  return { states: keys.size, edges, terminalStates };
}

describe('exploration with memoized handlers matches a naive search', () => {
  const noFaults = { maxLost: 0, maxDuplicated: 0, maxCrashes: 0, redelivers: false };
  const allFaults = { ...noFaults, maxLost: 1, maxDuplicated: 1, maxCrashes: 1 };
  it.each([
    ['a call with every fault', callScenario, rpcModule, allFaults, { retries: 1 }],
    [
      'a call to either kind of account',
      callScenario,
      rpcModule,
      { ...allFaults, maxDuplicated: 0 },
      { account: 'either' },
    ],
    ['a register with every fault', registerScenario, registerModule, allFaults, { policy: 'leader' }],
    ['two-phase commit with redelivery', commitScenario, commitModule, { ...noFaults, redelivers: true }, {}],
  ] as const)('%s', (_, scenario, module, budgets, params) => {
    const workload = (scenario.explore?.workload ?? scenario.workload)?.slice(0, 2);
    const variant = { params: { ...scenario.explore?.params, ...params }, ...(workload ? { workload } : {}) };
    const config = buildConfig(scenario, module, variant);
    const simulation = new UntimedSimulation(config, module.protocol, budgets, { trace: null });
    const bounds = { ...budgets, mayCrash: undefined, cut: undefined };
    const exploration = exploreScenario(scenario, module, { bounds, variant });
    expect(exploration.complete).toBe(true);
    const { states, edges, terminalStates } = exploration;
    expect({ states, edges, terminalStates }).toEqual(exploreNaively(simulation));
    expect(states).toBeGreaterThan(20);
  });
});

it('reaches every pair of a response and up to two charges, except a receipt without a charge', () => {
  const { outcomes, complete } = exploreScenario(schema.parse(neitherData), rpcModule, {
    outcomeFacts: ['response', 'charges'],
  });
  const pairs = [0, 1, 2].flatMap((charges) =>
    ['error', 'receipt', 'timeout'].map((response) => `charges ${charges}, response “${response}”`),
  );
  expect(complete).toBe(true);
  expect(Object.keys(outcomes).sort()).toEqual(
    pairs.filter((pair) => pair !== 'charges 0, response “receipt”'),
  );
});

describe('exploration with a cut', () => {
  const requestLink = [{ from: 'browser', to: 'payment' }] as typeof cutLinks;
  const replyLink = [{ from: 'payment', to: 'browser' }] as typeof cutLinks;
  const getOutcomes = (cut: typeof cutLinks) => {
    const bounds = { cut, maxLost: 0, maxDuplicated: 0, maxCrashes: 0, params: { retries: 0 } };
    return Object.keys(
      exploreScenario(callScenario, rpcModule, { bounds, outcomeFacts: ['response', 'charges'] }).outcomes,
    );
  };
  it('drops messages only in the cut direction', () => {
    expect(getOutcomes(undefined)).toEqual([
      'charges 1, response “receipt”',
      'charges 1, response “timeout”',
    ]);
    expect(getOutcomes(requestLink)).toEqual(['charges 0, response “timeout”']);
    expect(getOutcomes(replyLink)).toEqual(['charges 1, response “timeout”']);
  });
  it('throws for an unknown link', () => {
    expect(() => getOutcomes([{ from: 'browser', to: 'moon' }] as typeof cutLinks)).toThrow(
      /no node called moon/,
    );
  });
});

describe('unknown properties', () => {
  it.each([
    ['luck', registerModule, registerScenario],
    ['linearizable', rpcModule, callScenario],
    ['convergent', registerModule, registerScenario],
  ])('%s', (property, module, scenario) => {
    expect(() => exploreScenario(scenario, module, { properties: [property] })).toThrow(
      `has no property "${property}"`,
    );
  });
});
