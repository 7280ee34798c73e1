/** Compares symmetry reduction with full exploration. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { type Exploration, type ExploreOptions, explore } from '#/engine/search/model-check/explore';
import {
  createTableSystem,
  KINDS,
  MAX_LEVEL,
  type Reaction,
  type ReactionTable,
} from '#/engine/search/model-check/table-protocol.fixture';
import * as systems from '#/engine/search/small-systems.fixture';
import { type Choice, UntimedSimulation, type View } from '#/engine/sim';
import { loadProtocol } from '../../load-protocol';
import { leaderProbes } from '../../raft/cluster.fixture';
import raftThreeData from '../../raft/scenarios/raft-three';
import callData from '../../rpc/scenarios/call';
import twoPhaseCommitTlaData from '../../two-phase-commit-tla/scenarios/two-phase-commit-tla';

const scenario = schema.parse(twoPhaseCommitTlaData);
const module = await loadProtocol('two-phase-commit-tla');
const exploreCommit = (params: object, options: object = {}) =>
  exploreScenario(scenario, module, { variant: { params: params as never }, ...options });

/** Extracts the results that a reduction must preserve. */
function summarizeResults({
  representedStates,
  depth,
  complete,
  terminalStates,
  outcomes,
  violations,
  goals,
}: Exploration) {
  const summarizeGroups = (groups: Exploration['outcomes']) =>
    Object.entries(groups).map(([name, { count, path }]) => [name, count, path.length]);
  const goalResults = Object.entries(goals).map(([name, { path, ...rest }]) => [name, rest, path?.length]);
  return {
    representedStates,
    depth,
    complete,
    terminalStates,
    reach: goalResults,
    outcomes: summarizeGroups(outcomes),
    violations: summarizeGroups(violations),
  };
}

describe('two-phase commit', () => {
  it.each([
    [3, 288, 80],
    [4, 1568, 166],
    [5, 8832, 314],
    [6, 50_816, 553],
  ])(
    'with %i resource managers, reduces the published %i states to %i',
    (resourceManagers, unreducedStates, states) => {
      const result = exploreCommit({ resourceManagers }, { reduce: 'symmetry' });
      expect(result).toMatchObject({ states, representedStates: unreducedStates, complete: true });
      expect(result.interchangeable[0]).toHaveLength(resourceManagers);
    },
  );
  const singleDelivery = { redelivers: false, maxLost: 1, maxDuplicated: 1 };
  it.each([
    ['none', {}],
    ['none', singleDelivery],
    ['counts-duplicates', { redelivers: false, maxDuplicated: 1 }],
    ['majority-is-enough', {}],
    ['prepared-may-abort', { redelivers: false }],
  ])('mutant %s with bounds %o gives the same results as full exploration', (mutant, bounds) => {
    const checks = { bounds, properties: ['TCConsistent'], goals: ['the transaction can still end'] };
    const params = { resourceManagers: bounds === singleDelivery ? 2 : 3, mutant };
    const full = exploreCommit(params, checks);
    const result = exploreCommit(params, { ...checks, reduce: 'symmetry' });
    expect(result.states).toBeLessThan(full.states);
    expect(summarizeResults(result)).toEqual(summarizeResults(full));
  });
  it('throws if the manager may crash mid-broadcast, since the send order depends on names', () => {
    const bounds = { maxCrashes: 1, mayCrash: ['tm'] };
    expect(() => exploreCommit({}, { bounds, reduce: 'symmetry' })).toThrow(
      /^Symmetry reduction failed: a timer, call or restart handler of tm/,
    );
  });
});

it('finds every leader of a three-node Raft election in which two servers are symmetric', async () => {
  const raftScenario = schema.parse(raftThreeData);
  const result = exploreScenario(
    raftScenario,
    { ...(await loadProtocol('raft')), invariants: leaderProbes },
    {
      variant: { workload: [] },
      properties: Object.keys(leaderProbes),
      reduce: 'symmetry',
    },
  );
  expect(result.interchangeable).toEqual([['S2', 'S3']]);
  expect(result).toMatchObject({ states: 7072, representedStates: 14_023, complete: true });
  expect(Object.keys(result.violations)).toEqual(Object.keys(leaderProbes));
  expect(result.violations['S2 never leads']?.count).toBe(result.violations['S3 never leads']?.count);
});

const reaction = fc.record<Reaction>({
  levelIncrease: fc.integer({ min: 0, max: MAX_LEVEL }),
  send: fc.constantFrom('nothing', 'back', 'hub', 'peers'),
  kind: fc.constantFrom(...KINDS),
  recordsSender: fc.boolean(),
});
const table: fc.Arbitrary<ReactionTable> = fc.array(fc.array(reaction, { minLength: 3, maxLength: 3 }), {
  minLength: MAX_LEVEL,
  maxLength: MAX_LEVEL,
});

type System = ReturnType<typeof createTableSystem>;
const createSimulation = (
  { config, protocol }: Pick<System, 'config' | 'protocol'>,
  budgets = systems.NO_FAULTS,
) => new UntimedSimulation(config, protocol, budgets, { trace: null });
const serializeNodes = (view: View) => JSON.stringify(view.nodes.map((n) => n.state));
const getLevel = (view: View, i: number) => (view.nodes[i]?.state as { level?: number } | null)?.level ?? 0;

/** An outcome label, an invariant and a goal. The first two distinguish the peers. */
const baseOptions: ExploreOptions = {
  ...systems.UNBOUNDED,
  classify: serializeNodes,
  invariants: { 'p1 is not ahead': (view) => getLevel(view, 1) <= getLevel(view, 2) },
  goals: { 'all done': { holds: (view) => view.nodes.every((_, i) => getLevel(view, i) === MAX_LEVEL) } },
};

describe('randomly generated protocols', () => {
  it('have the same results as full exploration, and the paths replay', () => {
    fc.assert(
      fc.property(table, table, (hub, peer) => {
        const system = createTableSystem(2, hub, peer);
        const full = explore(createSimulation(system), baseOptions);
        const result = explore(createSimulation(system), {
          ...baseOptions,
          symmetry: { groups: [system.peerIndexes] },
        });
        expect(summarizeResults(result)).toEqual(summarizeResults(full));
        for (const [name, { path }] of Object.entries(result.outcomes)) {
          const run = createSimulation(system);
          for (const choice of path as readonly Choice[]) run.take(choice);
          expect(serializeNodes(run.view())).toBe(name);
        }
      }),
      { numRuns: 60, seed: 5 },
    );
  });
});

describe('unsound reductions', () => {
  const ignore: Reaction = { levelIncrease: 0, send: 'nothing', kind: 'a', recordsSender: false };
  const onTimer = (timer: Reaction): ReactionTable => [
    [ignore, ignore, timer],
    [ignore, ignore, ignore],
  ];
  const sendOnTimer = (send: Reaction['send']) =>
    onTimer({ levelIncrease: MAX_LEVEL, send, kind: 'a', recordsSender: false });
  const exploreReduced = (system: System, options: object = {}) =>
    explore(createSimulation(system), {
      ...systems.UNBOUNDED,
      ...options,
      symmetry: { groups: [system.peerIndexes] },
    });

  it('throws if a handler depends on the order of names', () => {
    expect(exploreReduced(createTableSystem(3, onTimer(ignore), sendOnTimer('peers'))).complete).toBe(true);
    const exploreAsymmetric = () =>
      exploreReduced(createTableSystem(3, onTimer(ignore), sendOnTimer('first')));
    expect(exploreAsymmetric).toThrow(
      /^Symmetry reduction failed: a timer, call or restart handler of p\d uses node names/,
    );
  });
  it('throws if a goal distinguishes the nodes', () => {
    const goals = { 'p1 is done': { holds: (view: View) => getLevel(view, 1) === MAX_LEVEL } };
    const system = createTableSystem(2, onTimer(ignore), sendOnTimer('hub'));
    expect(() => exploreReduced(system, { goals })).toThrow(
      '"p1 is done" distinguishes interchangeable nodes',
    );
  });
  it('throws if there are terminal checks', () => {
    const terminalChecks = { answered: () => true };
    expect(() =>
      exploreReduced(createTableSystem(2, onTimer(ignore), sendOnTimer('hub')), { terminalChecks }),
    ).toThrow(/cannot check "answered"/);
  });
  it('throws if the protocol declares no symmetry', async () => {
    const rpcScenario = schema.parse(callData);
    const rpc = await loadProtocol('rpc');
    expect(() => exploreScenario(rpcScenario, rpc, { reduce: 'symmetry' })).toThrow(
      /declares no interchangeable nodes/,
    );
  });
});
