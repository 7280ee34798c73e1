import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { shortestWay, smallWorld } from '#/catalogue/small-world';
import { scenarioProblems } from '#/course/catalogue/sense';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { searchScenario } from '#/scenario/search';
import { type MutantName, mutants } from './mutants';

const module = await loadProtocol('paxos');
const read = async (name: 'paxos' | 'paxos-row') => schema.parse(await scenarioLoaders[name]()) as Scenario;
const scenario = await read('paxos');
const row = await read('paxos-row');

const says = (knobs: Variant['knobs'] = {}, variant: Variant = {}) => {
  const run = finish(scenario, module, { ...variant, knobs });
  return resultAt(scenario, module, { ...run, metrics: null })?.says;
};

it('its scenarios are well formed', () => {
  expect(scenarioProblems(scenario, module)).toEqual([]);
  expect(scenarioProblems(row, module)).toEqual([]);
});

describe('in time', () => {
  it('a proposer that finds a value writes it instead of its own', () => {
    expect(says()).toBe('The seat is Ann’s. Bob knows it, Ann doesn’t.');
    expect(says({ crashes: false })).toBe('The seat is Ann’s, and both know it.');
    expect(says({ crashes: false, 'bob-starts': 50 })).toBe('The seat is Bob’s, and both know it.');
  });
  it('one that does not ask writes over it', () => {
    const asks = 'writes-without-asking';
    expect(says({ asks })).toBe('Both Ann and Bob were told: the seat is yours.');
  });
  it('two can refuse each other for ever, unless they wait at random', () => {
    for (const start of [110, 120, 130, 140]) {
      expect(says({ crashes: false, 'bob-starts': start })).toMatch(/attempts, and nobody has the seat/);
      expect(says({ crashes: false, 'bob-starts': start, wait: 200 })).toMatch(/and both know it/);
    }
    for (const start of [100, 150])
      expect(says({ crashes: false, 'bob-starts': start })).toMatch(/both know/);
  });
  it('a minority that stores a value binds nobody, and a minority that is down stops nobody', () => {
    const down = (node: string) => ({ at: 0, command: { verb: 'crash', node, disk: 'kept' } }) as never;
    expect(says({}, { script: [down('S1')] })).toBe('The seat is Ann’s. Bob knows it, Ann doesn’t.');
    expect(says({}, { script: [down('S1'), down('S2')] })).toMatch(/nobody has the seat|Nobody has/);
  });
});

describe('in every schedule', () => {
  const properties = Object.keys(module.properties).filter((name) => module.properties[name]?.always);
  it('of two proposals, with refusals and learners, a single value is chosen', () => {
    const bounds = { params: { saveUs: 0, maxNumber: 2 } };
    const found = exploreScenario(scenario, module, { bounds, properties });
    expect(found).toMatchObject({ complete: true, violations: {} });
  });
  it('of three proposals among neighbours, too', () => {
    expect(exploreScenario(row, module, { properties })).toMatchObject({ complete: true, violations: {} });
  });
});

describe('each mistake is found in its small world, and there is a shortest way to it', () => {
  it.each<[MutantName, number]>([
    ['writes-without-asking', 6],
    ['keeps-its-own-value', 14],
    ['promises-nothing', 14],
    ['forgets-its-promise', 15],
    ['takes-any-value', 20],
    ['counts-copies', 12],
    ['adds-up-attempts', 14],
  ])('%s', async (mutant, choices) => {
    const world = await smallWorld(module, mutant);
    if (!world) throw new Error(`${mutant} names no world`);
    const looking = searchScenario(world.scenario, module, { mutant, more: 0, schedules: 500 });
    let next = looking.next();
    while (!next.done) next = looking.next();
    expect(next.value.found?.property).toBe(mutants[mutant].breaks);
    expect(next.value.found?.link).toMatch(/^#s=/);
    expect(shortestWay(world, module, mutant, 300_000)).toEqual({ choices });
  });
  it('and none is left out', () => expect(Object.keys(mutants)).toHaveLength(7));
});
