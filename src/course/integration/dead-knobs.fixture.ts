/** All scenarios, and a helper that finds dead knobs: controls that never change a run. */

import { type EventLimits, KnobAnalyzer } from '#/engine/analysis/knob-analyzer';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { loadAllScenarios } from '#/protocols/scenarios.fixture';

const lessons = import.meta.glob<{ default: unknown }>('/lessons/*/scenario.ts', { eager: true });

export const allScenarios: readonly Scenario[] = [
  ...Object.values(lessons).map(({ default: data }) => data),
  ...(await loadAllScenarios()),
].map((data) => schema.parse(data));

/** Returns the labels of knobs that have no effect, even after other knobs, actions or message loss. */
export async function findDeadKnobs(scenario: Scenario, limits?: EventLimits): Promise<readonly string[]> {
  const analyzer = new KnobAnalyzer({ scenario }, await loadProtocol(scenario.protocol), limits);
  return scenario.knobs
    .filter((knob) => analyzer.isIneffective(knob) && analyzer.findPrerequisite(knob) === null)
    .map(({ label }) => label);
}
