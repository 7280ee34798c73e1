import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import type { ProtocolModule } from '#/protocols';
import {
  type Choice,
  extractOperations,
  nodeId,
  type OperationRecord,
  UntimedSimulation,
  type View,
} from '#/sim';
import { buildConfig } from './build-config';
import { exploreScenario } from './explore';
import { buildHistory } from './history';
import { loadProtocol } from './protocol';
import { type Scenario, scenario as schema, type Variant } from './schema/scenario';

const call: Scenario = schema.parse(await scenarioLoaders.call());
const register: Scenario = schema.parse(await scenarioLoaders.register());
const commit: Scenario = schema.parse(await scenarioLoaders['two-phase-commit']());
const [rpcModule, registerModule] = [await loadProtocol('rpc'), await loadProtocol('register')];
const commitModule = await loadProtocol('two-phase-commit');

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
      const before = history.flatMap((other, j) =>
        other.end !== null && other.end < op.start ? [operations[j]?.id] : [],
      );
      return `${operations[i]?.id} ${op.type} ${JSON.stringify(op.value)} ${op.outcome} after ${before.sort().join(' ')}`;
    })
    .sort()
    .join('; ');
}

/** Reference implementation: walks every path and collects the final histories. */
function collectAllHistories(variant: Variant): Set<string> {
  const params = { ...register.explore?.params, ...variant.params };
  const config = buildConfig(register, registerModule, { ...variant, params });
  const none = { maxLost: 0, maxDuplicated: 0, maxCrashes: 0 };
  const found = new Set<string>();
  const crossesCut = (choice: Choice) =>
    choice.do === 'deliver' &&
    cutLinks?.some(({ from, to }) => choice.message.from === from && choice.message.to === to);
  const walk = (path: readonly Choice[]) => {
    const simulation = new UntimedSimulation(config, registerModule.protocol, none);
    for (const choice of path) simulation.take(choice);
    const open = simulation.choices().filter((choice) => !crossesCut(choice));
    if (open.length === 0) found.add(serializeHistory(extractOperations(simulation.trace)));
    for (const choice of open) walk([...path, choice]);
  };
  walk([]);
  return found;
}

/** Adds a property that always holds and reports its arguments. */
function withSpyProperty(
  onCheck: (operations: readonly OperationRecord[], view: View) => void,
): ProtocolModule {
  const holds = (view: View, operations: readonly OperationRecord[]) => {
    onCheck(operations, view);
    return true;
  };
  return {
    ...registerModule,
    properties: { ...registerModule.properties, spy: { description: 'Listens.', holds } },
  };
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
    const found = exploreScenario(register, spy, { variant, bounds: { cut: cutLinks }, properties: ['spy'] });
    expect(found.complete).toBe(true);
    expect(histories).toEqual(collectAllHistories(variant));
    // The write ends before, during or after the read: three histories with one final state.
    expect([histories.size, states.size]).toEqual([3, 1]);
  });

  it('finds order violations that merging states would hide', () => {
    const [variant, bounds] = [createPartitionedVariant(1), { cut: cutLinks }];
    const withoutProperties = exploreScenario(register, registerModule, { variant, bounds });
    const found = exploreScenario(register, registerModule, {
      variant,
      bounds,
      properties: ['linearizable'],
    });
    expect(withoutProperties.terminalStates).toBe(1);
    expect(found.terminalStates).toBeGreaterThan(withoutProperties.terminalStates);
    const violations = found.violations.linearizable?.count ?? 0;
    expect(violations).toBeGreaterThan(0);
    expect(violations).toBeLessThan(found.terminalStates);
  });

  it('preserves real-time order in an untimed run', () => {
    const config = buildConfig(register, registerModule, {
      ...createPartitionedVariant(1),
      params: { ...register.explore?.params, policy: 'available' },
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
      if (!choice) throw new Error(`${description} is no choice.`);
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
function exploreNaively(simulation: UntimedSimulation): { states: number; edges: number; ends: number } {
  const keys = new Set([simulation.stateKey()]);
  const open = [simulation.checkpoint()];
  let [edges, ends] = [0, 0];
  for (const state of open) {
    const choices = simulation.restore(state).choices();
    if (choices.length === 0) ends++;
    const pending = [...choices].reverse();
    for (let choice = pending.pop(); choice; choice = pending.pop()) {
      simulation.restore(state);
      const taken = simulation.take(choice);
      edges++;
      pending.push(...simulation.alternatives(choice, taken));
      if (keys.has(simulation.stateKey())) continue;
      keys.add(simulation.stateKey());
      open.push(simulation.checkpoint());
    }
  }
  return { states: keys.size, edges, ends };
}

describe('exploration with memoized handlers matches a naive search', () => {
  const none = { maxLost: 0, maxDuplicated: 0, maxCrashes: 0, redelivers: false };
  const allFaults = { ...none, maxLost: 1, maxDuplicated: 1, maxCrashes: 1 };
  it.each([
    ['a call with every fault', call, rpcModule, allFaults, { retries: 1 }],
    [
      'a call to either kind of account',
      call,
      rpcModule,
      { ...allFaults, maxDuplicated: 0 },
      { account: 'either' },
    ],
    ['a register with every fault', register, registerModule, allFaults, { policy: 'leader' }],
    ['a transaction, all of it delivered again', commit, commitModule, { ...none, redelivers: true }, {}],
  ] as const)('%s', (_, scenario, module, budgets, params) => {
    const workload = (scenario.explore?.workload ?? scenario.workload)?.slice(0, 2);
    const variant = { params: { ...scenario.explore?.params, ...params }, ...(workload ? { workload } : {}) };
    const config = buildConfig(scenario, module, variant);
    const simulation = new UntimedSimulation(config, module.protocol, budgets, { trace: null });
    const bounds = { ...budgets, mayCrash: undefined, cut: undefined };
    const found = exploreScenario(scenario, module, { bounds, variant });
    expect(found.complete).toBe(true);
    const { states, edges, terminalStates } = found;
    expect({ states, edges, ends: terminalStates }).toEqual(exploreNaively(simulation));
    expect(states).toBeGreaterThan(20);
  });
});

describe('exploration with a cut', () => {
  const request = [{ from: 'browser', to: 'payment' }] as typeof cutLinks;
  const reply = [{ from: 'payment', to: 'browser' }] as typeof cutLinks;
  const ends = (cut: typeof cutLinks) => {
    const bounds = { cut, maxLost: 0, maxDuplicated: 0, maxCrashes: 0, params: { retries: 0 } };
    return Object.keys(exploreScenario(call, rpcModule, { bounds }).outcomes);
  };
  it('drops messages only in the cut direction', () => {
    expect(ends(undefined)).toEqual(['receipt, 1 charge', 'time-out, 1 charge']);
    expect(ends(request)).toEqual(['time-out, 0 charges']);
    expect(ends(reply)).toEqual(['time-out, 1 charge']);
  });
  it('throws for an unknown link', () => {
    expect(() => ends([{ from: 'browser', to: 'moon' }] as typeof cutLinks)).toThrow(/no node called moon/);
  });
});

describe('unknown properties', () => {
  it.each([
    ['luck', registerModule, register],
    ['linearizable', rpcModule, call],
    ['convergent', registerModule, register],
  ])('%s', (property, module, scenario) => {
    expect(() => exploreScenario(scenario, module, { properties: [property] })).toThrow(
      `has no property "${property}"`,
    );
  });
});
