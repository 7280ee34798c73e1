import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { findShortestViolation } from '#/engine/analysis/shortest-violation.fixture';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { loadMutantScenario } from '#/engine/scenario/mutant-scenario';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';
import { type MutantName, mutants } from './mutants';

const module = await loadProtocol('paxos');
const scenario = await loadScenario('paxos-crash');
const partialNetwork = await loadScenario('paxos-row');

const getSummary = (knobs: Variant['knobs'] = {}, variant: Variant = {}) => {
  const run = runToEnd(scenario, module, { ...variant, knobs });
  return getResult(scenario, module, { ...run, metrics: null })?.text;
};

describe('timed runs', () => {
  it('a proposer adopts a previously accepted value', () => {
    expect(getSummary()).toBe('The seat is Ann’s. Bob knows it, Ann doesn’t.');
    expect(getSummary({ crashes: false })).toBe('The seat is Ann’s, and both know it.');
    expect(getSummary({ crashes: false, 'bob-starts': 50 })).toBe('The seat is Bob’s, and both know it.');
  });
  it('a proposer that skips the prepare phase overwrites it', () => {
    const prepare = 'skips-prepare';
    expect(getSummary({ prepare })).toBe('Both Ann and Bob were given the seat.');
  });
  it('duelling proposers livelock without random backoff', () => {
    for (const startMs of [110, 120, 130, 140]) {
      expect(getSummary({ crashes: false, 'bob-starts': startMs })).toMatch(/No ballot ever finishes/);
      expect(getSummary({ crashes: false, 'bob-starts': startMs, backoff: 200 })).toMatch(/and both know it/);
    }
    for (const startMs of [100, 150])
      expect(getSummary({ crashes: false, 'bob-starts': startMs })).toMatch(/both know/);
  });
  it('progress needs a majority of acceptors', () => {
    const crashAtStart = (node: string) =>
      ({ at: 0, command: { verb: 'crash', node, disk: 'kept' } }) as never;
    expect(getSummary({}, { script: [crashAtStart('S1')] })).toBe(
      'The seat is Ann’s. Bob knows it, Ann doesn’t.',
    );
    expect(getSummary({}, { script: [crashAtStart('S1'), crashAtStart('S2')] })).toMatch(
      /nobody has the seat/,
    );
  });
});

describe('model checking', () => {
  const properties = Object.keys(module.invariants ?? {});
  it('chooses one value with two ballots, rejections and learners', () => {
    const bounds = { params: { diskWriteUs: 0, maxBallot: 2 } };
    const result = exploreScenario(scenario, module, { bounds, properties });
    expect(result).toMatchObject({ complete: true, violations: {} });
  });
  it('chooses one value with three ballots on a partial network', () => {
    expect(exploreScenario(partialNetwork, module, { properties })).toMatchObject({
      complete: true,
      violations: {},
    });
  });
});

describe('mutants', () => {
  it.each<[MutantName, number]>([
    ['skips-prepare', 6],
    ['keeps-its-own-value', 14],
    ['promises-nothing', 14],
    ['forgets-its-promise', 15],
    ['takes-any-value', 20],
    ['counts-duplicates', 12],
    ['counts-across-ballots', 14],
  ])('%s is caught by fuzzing and has a shortest counterexample', async (mutant, shortestLength) => {
    const setup = await loadMutantScenario(module, mutant, loadScenario);
    if (!setup) throw new Error(`${mutant} has no fuzz scenario`);
    const search = fuzzScenario(setup.scenario, module, { mutant, extraEvents: 0, schedules: 500 });
    let next = search.next();
    while (!next.done) next = search.next();
    expect(next.value.counterexample?.property).toBe(mutants[mutant].breaks);
    expect(next.value.counterexample?.link).toMatch(/^#s=/);
    expect(findShortestViolation(setup, module, mutant, 300_000)).toEqual({ choices: shortestLength });
  });
  it('are all covered above', () => expect(Object.keys(mutants)).toHaveLength(7));
});
