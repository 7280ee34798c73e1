/** Checks that every knob can change a run, in the scenarios that measure load. */
import { expect, it } from 'vitest';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { allScenarios, findDeadKnobs } from './dead-knobs.fixture';

const modules = await Promise.all(allScenarios.map(({ protocol }) => loadProtocol(protocol)));
const loadScenarios = allScenarios.filter((_, i) => modules[i]?.meter);

/** Starts the overload ten times sooner and stops after 3 s. The full run has two million events. */
const compress = (scenario: Scenario): Scenario => ({
  ...scenario,
  script: scenario.script?.map((item) => ('at' in item ? { ...item, at: item.at / 10 } : item)),
  stop: { atUs: 3_000_000 },
});

it.each(loadScenarios.map((scenario) => [scenario.name, scenario] as const))(
  'finds no knob without effect in %s',
  async (_, scenario) => {
    const tested = scenario.name === 'cascading-high-load' ? compress(scenario) : scenario;
    expect(await findDeadKnobs(tested, { maxCompared: 500_000, maxTrial: 500_000 })).toEqual([]);
  },
);
