/** Each mutant names a small scenario in which fuzzing catches it and correct Raft passes. */

import { describe, expect, it } from 'vitest';
import { type FuzzScenarioOptions, type FuzzScenarioResult, fuzzScenario } from '#/engine/analysis/fuzz';
import { findShortestViolation } from '#/engine/analysis/shortest-violation.fixture';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { getPropertyNames } from '#/engine/results/judge-run';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { loadScenario, scenarioNames } from '../scenarios.fixture';
import { raft } from './index';
import { type MutantName, mutants } from './mutants';
import { clusterSpec } from './spec';

// `loadProtocol` adds the consistency checker.
const module = await loadProtocol('raft');
const mutantNames = Object.keys(mutants) as MutantName[];
const loadSetup = async (mutant: string) => {
  const setup = await loadMutantScenario(module, mutant, loadScenario);
  if (!setup) throw new Error(`${mutant} has no fuzz scenario`);
  return setup;
};

async function fuzzMutant(mutant: MutantName, options: FuzzScenarioOptions): Promise<FuzzScenarioResult> {
  const { scenario, variant } = await loadSetup(mutant);
  const search = fuzzScenario(scenario, module, { variant, extraEvents: 0, ...options });
  for (let next = search.next(); ; next = search.next()) if (next.done) return next.value;
}

describe('each mutant’s scenario', () => {
  it.each(mutantNames)('%s: exists and is valid', async (mutant) => {
    const { scenario } = await loadSetup(mutant);
    expect(scenarioNames).toContain(scenario.name);
    expect(validateScenario(scenario, module)).toEqual([]);
    expect(schema.parse(scenario)).toEqual(scenario);
  });
  it.each(mutantNames)('%s: correct Raft passes 20 fault schedules', async (mutant) => {
    const result = await fuzzMutant(mutant, {
      schedules: 20,
      properties: [...new Set([mutants[mutant].breaks, 'election safety', 'leader completeness'])],
    });
    expect(result).toMatchObject({ counterexample: null, schedules: 20, undecided: [] });
  });
});

describe('fuzzing a mutant’s scenario', () => {
  it.each<[MutantName, string]>([
    ['votes-for-any-log', 'led term'],
    ['counts-reachable', 'Two different entries were applied'],
    ['does-not-step-down', 'had two leaders'],
    ['counts-late-votes', 'had two leaders'],
    ['clears-vote-on-following', 'had two leaders'],
    ['counts-votes-twice', 'Term 1 had two leaders'],
    ['counts-old-terms', 'without'],
    ['commits-unmatched-entries', 'Two different entries were applied'],
    ['skips-the-no-op', 'read'],
    ['never-clears-vote', 'ended without a leader'],
  ])('catches %s and explains it with "%s"', async (mutant, expectedText) => {
    const { counterexample } = await fuzzMutant(mutant, { mutant, schedules: 200 });
    expect(counterexample?.property).toBe(mutants[mutant].breaks);
    expect(counterexample?.explanation.sentence).toContain(expectedText);
    expect(counterexample?.link).toMatch(/^#s=/);
  });
  it('finds a smaller counterexample with a larger budget', async () => {
    const mutant = 'votes-for-any-log';
    const first = await fuzzMutant(mutant, { mutant });
    const smaller = await fuzzMutant(mutant, { mutant, extraEvents: 20_000 });
    const steps = smaller.counterexample?.explanation.steps ?? 0;
    expect(steps).toBeLessThan(first.counterexample?.explanation.steps ?? 0);
    expect(smaller.counterexample?.scheduleNumber).toBe(first.counterexample?.scheduleNumber);
    const shortest = findShortestViolation(await loadSetup(mutant), module, mutant, 300_000);
    expect(shortest).toEqual({ choices: 8 });
    expect(steps).toBeGreaterThanOrEqual(8);
    expect(steps).toBeLessThanOrEqual(12);
  });
});

describe('mutants', () => {
  it('violate declared properties under tolerated faults', () => {
    const propertyNames = getPropertyNames(clusterSpec);
    for (const { breaks, faults, misconception } of Object.values(mutants)) {
      expect(propertyNames).toContain(breaks);
      expect(faults.filter((verb) => !raft.protocol.assumes.includes(verb))).toEqual([]);
      expect(misconception).toMatch(/^[A-Z].*\.$/);
    }
    expect(raft.choices.mutant).toEqual(['none', ...mutantNames]);
    expect(mutantNames.length).toBeGreaterThan(10);
  });
});
