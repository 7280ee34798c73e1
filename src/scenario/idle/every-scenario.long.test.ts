/** The same for scenarios with load, of which one has two million events. */
import { expect, it } from 'vitest';
import { loadProtocol } from '#/protocols';
import { deadIn, everyScenario } from './every-scenario.fixture';

it.each(everyScenario.map((scenario) => [scenario.name, scenario] as const))(
  'no setting of %s is dead',
  async (_, scenario) => {
    if (!(await loadProtocol(scenario.protocol)).meter) return;
    expect(await deadIn(scenario, { compared: 3_000_000, tried: 1_000_000 })).toEqual([]);
  },
  1_800_000,
);
