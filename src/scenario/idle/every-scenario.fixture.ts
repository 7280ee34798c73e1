/** Every scenario of the lab, and the settings of it that nothing can bring to matter. */

import { scenarioLoaders } from '#/catalogue/loaders';
import { loadProtocol } from '#/protocols';
import { type Scenario, scenario as schema } from '../schema/scenario';
import { IdleSettings, type Patience } from './idle';

const lessons = import.meta.glob<{ default: unknown }>('/lessons/*/scenario.ts', { eager: true });

export const everyScenario: readonly Scenario[] = [
  ...Object.values(lessons).map(({ default: data }) => data),
  ...(await Promise.all(Object.values(scenarioLoaders).map((load) => load()))),
].map((data) => schema.parse(data));

/** The labels of the scenario's own settings that change nothing, whatever else is set, pressed or lost. */
export async function deadIn(scenario: Scenario, patience?: Patience): Promise<readonly string[]> {
  const settings = new IdleSettings({ scenario }, await loadProtocol(scenario.protocol), patience);
  return scenario.knobs
    .filter((knob) => settings.isIdle(knob) && settings.first(knob) === null)
    .map(({ label }) => label);
}
