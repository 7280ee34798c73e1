import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { runToEnd } from '#/engine/runs/finished-run';
import { link } from '#/engine/scenario/builders';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { MUTANTS } from './mutants';
import { getResourceStates } from './resource-manager';
import scenarioData from './scenarios/two-phase-commit-tla';

const scenario: Scenario = schema.parse(scenarioData);
const module = await loadProtocol('two-phase-commit-tla');
/** Returns the distinct final states of the resource managers that take part. */
const getStates = (variant: Variant) => [
  ...new Set(
    getResourceStates(runToEnd(scenario, module, variant).view).filter(
      (state) => state !== 'not taking part',
    ),
  ),
];

describe('simulated runs', () => {
  it('commit when all resource managers prepare', () => {
    expect(getStates({})).toEqual(['committed']);
    expect(getStates({ knobs: { 'resource-managers': 6 } })).toEqual(['committed']);
  });
  it('abort after the timeout when one resource manager refuses', () => {
    expect(getStates({ knobs: { 'abort-count': 1 } })).toEqual(['aborted']);
  });
  it('abort when a Prepared message is lost', () => {
    expect(getStates({ knobs: { loss: 100 } })).toEqual(['prepared']);
    const links = [{ from: 'rm2', to: 'tm' }] as never;
    expect(getStates({ script: [{ at: 0, command: { verb: 'cut', links } }] })).toEqual(['aborted']);
  });
  it('block while the manager is down, and finish after it restarts', () => {
    const crashManager = { at: 60_500, command: { verb: 'crash', node: 'tm', disk: 'kept' } } as never;
    const restartManager = { at: 2_000_000, command: { verb: 'restart', node: 'tm' } } as never;
    expect(getStates({ script: [crashManager] })).toEqual(['prepared']);
    expect(getStates({ script: [crashManager, restartManager] })).toEqual(['aborted']);
    // Crash between persisting the decision and sending it.
    const crashOnCommit = { verb: 'crash', node: 'tm', disk: 'kept', afterEffect: 3, on: 'commit' };
    const crashAfterDecision = { at: 0, command: crashOnCommit } as never;
    expect(getStates({ script: [crashAfterDecision] })).toEqual(['prepared']);
    expect(getStates({ script: [crashAfterDecision, restartManager] })).toEqual(['committed']);
  });
});

const faultBounds = { redelivers: false, maxLost: 1, maxDuplicated: 1, maxCrashes: 1 };
/** Each mutant, its model-checking bounds, and the length of its shortest counterexample. */
const mutantCases: readonly (readonly [keyof typeof MUTANTS, object, number])[] = [
  ['counts-duplicates', { redelivers: true }, 7],
  ['majority-is-enough', { redelivers: true }, 7],
  ['prepared-may-abort', { redelivers: true }, 9],
  ['forgets', faultBounds, 10],
  ['sends-before-persisting', faultBounds, 10],
];

describe('the consistency invariant', () => {
  const explore = (mutant: string, bounds: object, resourceManagers = 3) =>
    exploreScenario(scenario, module, {
      bounds,
      properties: ['TCConsistent'],
      variant: { params: { mutant, resourceManagers } },
      stopAtViolation: true,
    });
  it('holds under arbitrary redelivery', () => {
    expect(explore('none', { redelivers: true })).toMatchObject({ complete: true, violations: {} });
  });
  it('holds under mid-handler crashes, loss and duplication', () => {
    expect(explore('none', faultBounds, 2)).toMatchObject({ complete: true, violations: {} });
  });
  it('is tested against every mutant', () => {
    expect(mutantCases.map(([mutant]) => mutant)).toEqual(Object.keys(MUTANTS));
  });
  it.each(mutantCases)('is violated by %s', (mutant, bounds, steps) => {
    expect(explore(mutant, bounds).violations.TCConsistent?.path).toHaveLength(steps);
  });
});

describe('termination, in all schedules of two resource managers', () => {
  const explore = (bounds: object) =>
    exploreScenario(scenario, module, {
      bounds: { redelivers: false, ...bounds },
      properties: ['everybody decides'],
      variant: { params: { resourceManagers: 2 } },
    });
  it.each([
    ['nothing fails', {}],
    ['the manager crashes and restarts', { maxCrashes: 1, mayCrash: ['tm'] }],
  ])('both decide if %s', (_, bounds) => {
    const { complete, terminalStates, violations } = explore(bounds);
    expect({ complete, violations }).toEqual({ complete: true, violations: {} });
    expect(terminalStates).toBeGreaterThan(0);
  });
  it('one can stay undecided if a message is lost, because there are no retries', () => {
    const { violations } = explore({ maxLost: 1 });
    expect(violations['everybody decides']?.path).toContainEqual(expect.objectContaining({ do: 'lose' }));
  });
});

it('has the published 296,448 states with a seventh resource manager', () => {
  const larger = schema.parse({
    ...scenarioData,
    nodes: [...scenarioData.nodes, { id: 'rm7', role: 'resource' }],
    links: [...scenarioData.links, link('tm', 'rm7')],
  });
  const result = exploreScenario(larger, module, { variant: { params: { resourceManagers: 7 } } });
  expect(result).toMatchObject({ states: 296_448, depth: 22, complete: true });
});
