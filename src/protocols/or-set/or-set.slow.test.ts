import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { getScenarioChecks } from '#/engine/results/properties';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { adapt } from '#/engine/scenario/builders';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';
import { MUTANTS } from './mutants';
import crdts from './scenarios/crdts';

const scenarioData = adapt(crdts, {
  knobs: { merge: { default: 'observed-remove set' } },
  checks: ['the lists agree', 'nothing added gets lost', 'nothing deleted comes back'],
});
const twoPhones = schema.parse(scenarioData) as Scenario;
const module = await loadProtocol('or-set');
const properties = getScenarioChecks(twoPhones, module);

const getSummary = (knobs: Variant['knobs'] = {}, overrides: Variant = {}) => {
  const run = runToEnd(twoPhones, module, { ...overrides, knobs });
  return getResult(twoPhones, module, { ...run, metrics: null })?.text;
};

it('has a valid scenario', () => {
  expect(validateScenario(twoPhones, module)).toEqual([]);
});

describe('two offline edits', () => {
  it('are both preserved by the observed-remove set', () => {
    expect(getSummary()).toBe('Both lists say ham. No edit was lost.');
    expect(getSummary({ sam: 0.6 })).toBe(getSummary());
  });
  it('are lost or undone under the other rules', () => {
    expect(getSummary({ merge: 'last writer wins' })).toBe(
      'Both lists say cheese and ham. But Kim deleted the cheese.',
    );
    expect(getSummary({ merge: 'last writer wins', sam: 0.6 })).toBe('Both lists are empty. Missing: ham.');
    expect(getSummary({ merge: 'last writer wins', offline: 0 })).toBe(getSummary());
    expect(getSummary({ merge: 'grow-only set', offline: 0 })).toBe(
      getSummary({ merge: 'last writer wins' }),
    );
  });
  it('remove only the additions they have observed', () => {
    const command = { verb: 'invoke', node: 'sam', op: { f: 'add', value: 'cheese' } };
    const getSummaryAfterAddAt = (at: number) => getSummary({}, { script: [{ at, command }] } as never);
    expect(getSummaryAfterAddAt(800_000)).toBe('Both lists say cheese and ham. No edit was lost.');
    expect(getSummaryAfterAddAt(100_000)).toBe('Both lists say ham. No edit was lost.');
  });
});

describe('model checking', () => {
  it('finds no violation for two replicas with a duplicate and a crash', () => {
    expect(exploreScenario(twoPhones, module, { properties })).toMatchObject({
      complete: true,
      violations: {},
    });
  });
  it('finds no violation for three replicas', () => {
    const rules = twoPhones.links[0]?.rules;
    const ann = { id: 'ann', role: 'replica' };
    const threePhones = schema.parse({
      ...scenarioData,
      nodes: [...scenarioData.nodes, ann],
      links: [...scenarioData.links, ...['kim', 'sam'].map((id) => ({ between: [id, 'ann'], rules }))],
      durable: { ...scenarioData.durable, ann: scenarioData.durable?.kim },
    }) as Scenario;
    const bounds = { maxDuplicated: 0, maxCrashes: 0 };
    const result = exploreScenario(threePhones, module, { properties, bounds });
    expect(result).toMatchObject({ complete: true, violations: {} });
  });
});

describe('mutants', () => {
  it.each(Object.entries(MUTANTS))('%s is caught by fuzzing', async (mutant, { breaks }) => {
    const { scenario, variant } = (await loadMutantScenario(module, mutant, loadScenario)) ?? {
      scenario: twoPhones,
      variant: {},
    };
    const search = fuzzScenario(scenario, module, {
      mutant,
      variant,
      schedules: 200,
      extraEvents: 0,
      maxShrinkRuns: 100,
    });
    let next = search.next();
    while (!next.done) next = search.next();
    expect(next.value.counterexample?.property).toBe(breaks);
  });
});
