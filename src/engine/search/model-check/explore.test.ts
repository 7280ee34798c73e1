import { describe, expect, it } from 'vitest';
import {
  type Budgets,
  type Choice,
  extractHistory,
  type HistoryEvent,
  type Protocol,
  type SimulationConfig,
  UntimedSimulation,
} from '#/engine/sim';
import * as systems from '../small-systems.fixture';
import { explore } from './explore';

interface System {
  readonly protocol: Protocol;
  readonly config: SimulationConfig;
}

const createSimulation = ({ config, protocol }: System, budgets: Partial<Budgets> = {}) =>
  new UntimedSimulation(config, protocol, { ...systems.NO_FAULTS, ...budgets }, { trace: null });

const countStates = (system: System, budgets: Partial<Budgets> = {}) => {
  const { states, edges, depth, terminalStates, complete } = explore(
    createSimulation(system, budgets),
    systems.UNBOUNDED,
  );
  expect(complete).toBe(true);
  return { states, edges, depth, terminalStates };
};

/** Reference implementation: replays every path on a fresh simulation and collects the state keys. */
function enumeratePaths(create: () => UntimedSimulation): {
  keys: Set<string>;
  terminalKeys: Set<string>;
  paths: number;
} {
  const keys = new Set<string>();
  const terminalKeys = new Set<string>();
  let paths = 0;
  const replay = (path: readonly Choice[]) => {
    const simulation = create();
    for (const choice of path) simulation.take(choice);
    return simulation;
  };
  const walk = (path: readonly Choice[]) => {
    const current = replay(path);
    keys.add(current.stateKey());
    const pendingChoices = [...current.choices()];
    if (pendingChoices.length === 0) {
      terminalKeys.add(current.stateKey());
      paths++;
    }
    for (let choice = pendingChoices.pop(); choice; choice = pendingChoices.pop()) {
      const simulation = replay(path);
      pendingChoices.push(...simulation.alternatives(choice, simulation.take(choice)));
      walk([...path, choice]);
    }
  };
  walk([]);
  return { keys, terminalKeys, paths };
}

describe('state counts', () => {
  it('finds every subset of three messages stored in a set', () => {
    expect(countStates(systems.setSink('a', 'b', 'c'))).toEqual({
      states: 8,
      edges: 12,
      depth: 3,
      terminalStates: 1,
    });
  });
  it('finds every ordering of every subset of three logged messages', () => {
    expect(countStates(systems.loggingSink('a', 'b', 'c'))).toEqual({
      states: 16,
      edges: 15,
      depth: 3,
      terminalStates: 6,
    });
  });
  it('treats identical messages as interchangeable', () => {
    expect(countStates(systems.countingSink('a', 'a', 'a'))).toEqual({
      states: 4,
      edges: 3,
      depth: 3,
      terminalStates: 1,
    });
  });
  it('explores the loss of either of two messages', () => {
    expect(countStates(systems.setSink('a', 'b'), { maxLost: 1 })).toMatchObject({
      states: 8,
      terminalStates: 3,
    });
  });
  it('explores the duplication of a message', () => {
    // Without a copy: in flight, delivered. With a copy: both in flight, one delivered, both delivered.
    expect(countStates(systems.countingSink('a'), { maxDuplicated: 1 })).toMatchObject({
      states: 5,
      terminalStates: 2,
    });
  });
  it('explores crashes before, between and after two writes', () => {
    const crashBudget = { maxCrashes: 1, mayCrash: [systems.twoWriteSink().config.nodes[1]?.id as never] };
    // Initial; both written; crashed after 0, 1 or 2 writes; restarted after 0, 1 or 2 writes.
    expect(countStates(systems.twoWriteSink(), crashBudget)).toMatchObject({ states: 8, terminalStates: 4 });
  });
  it('explores every result of nested random choices', () => {
    expect(countStates(systems.randomSink())).toEqual({ states: 5, edges: 4, depth: 1, terminalStates: 4 });
  });
});

describe('agrees with a naive enumeration of paths', () => {
  const cases: [string, System, Partial<Budgets>][] = [
    ['set sink', systems.setSink('a', 'b', 'c'), { maxLost: 1, maxDuplicated: 1 }],
    ['logging sink', systems.loggingSink('a', 'b'), { maxLost: 1, maxDuplicated: 1 }],
    ['two-write sink', systems.twoWriteSink(), { maxCrashes: 1, maxLost: 1, maxDuplicated: 1 }],
    ['random sink', systems.randomSink(), { maxDuplicated: 1, maxCrashes: 1 }],
  ];
  it.each(cases)('%s', (_, system, budgets) => {
    const reference = enumeratePaths(() => createSimulation(system, budgets));
    const result = explore(createSimulation(system, budgets), systems.UNBOUNDED);
    expect(result.states).toBe(reference.keys.size);
    expect(result.terminalStates).toBe(reference.terminalKeys.size);
    expect(reference.paths).toBeGreaterThan(result.terminalStates);
  });
});

describe('state identity', () => {
  it('ignores time, so a repeating timer adds states only if it counts its ticks', () => {
    expect(countStates(systems.repeatingTimer())).toEqual({
      states: 1,
      edges: 1,
      depth: 0,
      terminalStates: 0,
    });
    const countingResult = explore(createSimulation(systems.repeatingTimer(true)), {
      depth: 50,
      states: 1000,
    });
    expect(countingResult).toMatchObject({ states: 51, complete: false });
  });
  it('ignores operation outcomes unless there are terminal checks', () => {
    expect(countStates(systems.hiddenOutcomeClient()).states).toBe(2);
  });
});

describe('bounds', () => {
  it('reports an incomplete result when the depth bound is reached', () => {
    const result = explore(createSimulation(systems.setSink('a', 'b', 'c')), { depth: 2, states: 100 });
    expect(result).toMatchObject({ states: 7, depth: 2, complete: false, terminalStates: 0 });
  });
  it('is complete when the bounds are exactly large enough', () => {
    const result = explore(createSimulation(systems.setSink('a', 'b', 'c')), { depth: 3, states: 8 });
    expect(result).toMatchObject({ states: 8, depth: 3, complete: true });
  });
  it('reports an incomplete result when the state bound is reached', () => {
    const result = explore(createSimulation(systems.setSink('a', 'b', 'c')), { depth: 3, states: 7 });
    expect(result).toMatchObject({ states: 7, complete: false });
  });
});

describe('outcomes and terminal checks', () => {
  const createDieOptions = () => ({
    ...systems.UNBOUNDED,
    classify: (view: ReturnType<UntimedSimulation['view']>) => {
      const { die } = (view.nodes[1]?.state ?? {}) as { die?: number };
      return `die ${die}`;
    },
  });
  it('lists outcomes sorted by label, each with a path that reaches it', () => {
    const system = systems.randomSink();
    const { outcomes } = explore(createSimulation(system), createDieOptions());
    expect(Object.entries(outcomes).map(([name, { count }]) => [name, count])).toEqual([
      ['die 1', 1],
      ['die 2', 1],
      ['die 3', 2],
    ]);
    for (const [name, { path }] of Object.entries(outcomes)) {
      const simulation = createSimulation(system);
      for (const choice of path) simulation.take(choice);
      expect(createDieOptions().classify(simulation.view())).toBe(name);
    }
  });
  it('returns a shortest path', () => {
    const { outcomes } = explore(createSimulation(systems.setSink('a', 'b'), { maxDuplicated: 2 }), {
      ...systems.UNBOUNDED,
      classify: () => 'done',
    });
    expect(outcomes.done?.path).toHaveLength(2);
  });
  it('passes operations to terminal checks even if node state does not reflect them', () => {
    const terminalChecks = {
      neverWins: (_: unknown, history: readonly HistoryEvent[]) =>
        extractHistory(history).operations[0]?.outcome !== 'ok',
    };
    expect(countStates(systems.hiddenOutcomeClient()).states).toBe(2);
    const result = explore(createSimulation(systems.hiddenOutcomeClient()), {
      ...systems.UNBOUNDED,
      terminalChecks,
      history: 'operations',
    });
    expect(result.states).toBe(3);
    expect(result.violations.neverWins).toMatchObject({ count: 1 });
    expect(result.violations.neverWins?.path).toEqual([{ do: 'invoke', node: 'client', chose: [1] }]);
  });
  it('reports no violation for a property that holds', () => {
    const result = explore(createSimulation(systems.hiddenOutcomeClient()), {
      ...systems.UNBOUNDED,
      terminalChecks: { alwaysTrue: () => true },
    });
    expect(result.violations).toEqual({});
  });
});

describe('invariants', () => {
  const invariants = {
    fewerThanTwo: (view: ReturnType<UntimedSimulation['view']>) => {
      const received = view.nodes[1]?.state as Record<string, boolean>;
      return Object.keys(received).length < 2;
    },
  };
  it('are checked in every state and report the shallowest violation', () => {
    const result = explore(createSimulation(systems.setSink('a', 'b', 'c')), {
      ...systems.UNBOUNDED,
      invariants,
    });
    expect(result).toMatchObject({ states: 8, complete: true });
    expect(result.violations.fewerThanTwo).toMatchObject({ count: 4 });
    expect(result.violations.fewerThanTwo?.path).toHaveLength(2);
  });
  it('can stop the exploration at the first violation', () => {
    const options = { ...systems.UNBOUNDED, invariants, stopAtViolation: true };
    const result = explore(createSimulation(systems.setSink('a', 'b', 'c')), options);
    expect(result.complete).toBe(false);
    expect(result.violations.fewerThanTwo).toMatchObject({ count: 1 });
    const passingOptions = { ...options, invariants: { alwaysTrue: () => true } };
    expect(explore(createSimulation(systems.setSink('a', 'b', 'c')), passingOptions)).toMatchObject({
      complete: true,
      states: 8,
    });
  });
});

it('returns replayable paths even if messages are identical', () => {
  const system = systems.countingSink('a', 'a', 'a');
  const { outcomes } = explore(createSimulation(system, { maxDuplicated: 1, maxLost: 1 }), {
    ...systems.UNBOUNDED,
    classify: (view) => JSON.stringify(view.nodes[1]?.state),
  });
  for (const [name, { path }] of Object.entries(outcomes)) {
    const simulation = createSimulation(system, { maxDuplicated: 1, maxLost: 1 });
    for (const choice of path) simulation.take(choice);
    expect(JSON.stringify(simulation.view().nodes[1]?.state)).toBe(name);
  }
  expect(Object.keys(outcomes)).toHaveLength(3);
});

it('is deterministic', () => {
  const run = () =>
    explore(createSimulation(systems.twoWriteSink(), { maxCrashes: 1, maxDuplicated: 1 }), {
      ...systems.UNBOUNDED,
      classify: (view) => JSON.stringify(view.nodes[1]?.durable),
    });
  expect(run()).toEqual(run());
});
