/**
 * Checks that every knob can change a run, in the scenarios that measure load. They have up to two million
 * events.
 */
import { expect, it } from 'vitest';
import { loadProtocol } from '#/protocols';
import { allScenarios, findDeadKnobs } from './dead-knobs.fixture';

it.each(allScenarios.map((scenario) => [scenario.name, scenario] as const))(
  'finds no knob without effect in %s',
  async (_, scenario) => {
    if (!(await loadProtocol(scenario.protocol)).meter) return;
    expect(await findDeadKnobs(scenario, { maxCompared: 3_000_000, maxTrial: 1_000_000 })).toEqual([]);
  },
  1_800_000,
);
