/** Compares partial-order reduction with full exploration. */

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
import { type Budgets, type Choice, UntimedSimulation, type View } from '#/engine/sim';
import { loadProtocol } from '../../load-protocol';
import twoPhaseCommitTlaData from '../../two-phase-commit-tla/scenarios/two-phase-commit-tla';

type System = Pick<ReturnType<typeof createTableSystem>, 'config' | 'protocol'>;
const createSimulation = ({ config, protocol }: System, budgets: Partial<Budgets> = {}) =>
  new UntimedSimulation(config, protocol, { ...systems.NO_FAULTS, ...budgets }, { trace: null });
const serializeNodes = (view: View) => JSON.stringify(view.nodes.map((n) => [n.state, n.durable, n.status]));
const baseOptions: ExploreOptions = { ...systems.UNBOUNDED, classify: serializeNodes };

const summarizeTerminalStates = ({ complete, terminalStates, outcomes }: Exploration) => ({
  complete,
  terminalStates,
  outcomes: Object.entries(outcomes).map(([name, { count, path }]) => [name, count, path.length]),
});

const reaction = fc.record<Reaction>({
  levelIncrease: fc.integer({ min: 0, max: MAX_LEVEL }),
  send: fc.constantFrom('nothing', 'back', 'hub', 'peers', 'first'),
  kind: fc.constantFrom(...KINDS),
  recordsSender: fc.boolean(),
});
const table: fc.Arbitrary<ReactionTable> = fc.array(fc.array(reaction, { minLength: 3, maxLength: 3 }), {
  minLength: MAX_LEVEL,
  maxLength: MAX_LEVEL,
});
const budgets = fc.constantFrom<Partial<Budgets>>(
  {},
  { maxLost: 1 },
  { maxDuplicated: 1 },
  { maxCrashes: 1 },
  { maxLost: 1, maxDuplicated: 1 },
  { maxLost: 2, maxCrashes: 1 },
  { redelivers: true },
);

describe('randomly generated protocols', () => {
  it('have the same terminal states and path lengths, and the paths replay', () => {
    let reducedCount = 0;
    fc.assert(
      fc.property(table, table, budgets, (hub, peer, faults) => {
        const system = createTableSystem(2, hub, peer);
        const full = explore(createSimulation(system, faults), baseOptions);
        const reduced = explore(createSimulation(system, faults), { ...baseOptions, partialOrder: true });
        expect(summarizeTerminalStates(reduced)).toEqual(summarizeTerminalStates(full));
        if (reduced.states < full.states) reducedCount++;
        for (const [name, { path }] of Object.entries(reduced.outcomes)) {
          const run = createSimulation(system, faults);
          for (const choice of path as readonly Choice[]) run.take(choice);
          expect(serializeNodes(run.view())).toBe(name);
        }
      }),
      { numRuns: 100, seed: 7 },
    );
    expect(reducedCount).toBeGreaterThan(30);
  });
});

it.each([
  ['set sink', systems.setSink('a', 'b', 'c'), { maxLost: 1, maxDuplicated: 1 }],
  ['two-write sink', systems.twoWriteSink(), { maxCrashes: 1, maxDuplicated: 1 }],
  ['random sink', systems.randomSink(), { maxDuplicated: 1 }],
])("preserves every order of one node's events: %s", (_, system, faults) => {
  const full = explore(createSimulation(system, faults), baseOptions);
  expect(
    summarizeTerminalStates(
      explore(createSimulation(system, faults), { ...baseOptions, partialOrder: true }),
    ),
  ).toEqual(summarizeTerminalStates(full));
});

describe('two-phase commit without redelivery', async () => {
  const scenario = schema.parse(twoPhaseCommitTlaData);
  const module = await loadProtocol('two-phase-commit-tla');
  const exploreCommit = (options: object) =>
    exploreScenario(scenario, module, { bounds: { redelivers: false }, ...options });

  it('has the same terminal states with fewer than half as many states', () => {
    const full = exploreCommit({});
    const reduced = exploreCommit({ reduce: 'order' });
    expect(summarizeTerminalStates(reduced)).toEqual(summarizeTerminalStates(full));
    expect(reduced.states * 2).toBeLessThan(full.states);
    expect(reduced.representedStates).toBeNull();
  });
  it('rejects invariants and goals', () => {
    expect(() => exploreCommit({ reduce: 'order', properties: ['consistent'] })).toThrow(
      /^Partial-order reduction preserves only terminal states, so it cannot check "consistent"/,
    );
    const goals = ['the transaction can still end'];
    expect(() => exploreCommit({ reduce: 'order', goals })).toThrow(
      /^Partial-order reduction preserves only/,
    );
  });
});

it('throws if node states are unbounded', () => {
  expect(() =>
    explore(createSimulation(systems.repeatingTimer(true)), { ...baseOptions, depth: 5, partialOrder: true }),
  ).toThrow(/^Partial-order reduction failed: the nodes have too many states/);
});
