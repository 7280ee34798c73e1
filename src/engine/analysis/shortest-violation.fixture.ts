/** Model-checks a mutant (a deliberately broken version of a protocol) for its shortest counterexample. */

import type { ProtocolModule } from '#/engine/contracts';
import { getSpecProperty, judgeRun } from '#/engine/results/judge-run';
import { getModelCheckName } from '#/engine/results/properties';
import { getSpec } from '#/engine/results/snapshot';
import { buildConfig } from '#/engine/scenario/build-config';
import type { MutantScenario } from '#/engine/scenario/mutant-scenario';
import { explore, type StatePredicate } from '#/engine/search';
import { getHistoryScope, PartitionedSimulation } from './explore';

/**
 * The length of the shortest violation, in scheduling choices such as delivering a message, or a lower bound
 * if none was found.
 */
export type ShortestViolation = { readonly choices: number } | { readonly moreThan: number };

/**
 * Finds the fewest choices that make a mutant violate its property, by iterative deepening. Returns null if
 * the mutant can't be model-checked.
 * @param defaultMaxStates The state limit, unless the mutant's own is higher.
 */
export function findShortestViolation(
  { bounds: mutantBounds, scenario, variant }: MutantScenario,
  module: ProtocolModule,
  mutant: string,
  defaultMaxStates: number,
): ShortestViolation | null {
  const propertyName = module.mutants?.[mutant]?.breaks ?? '';
  const invariant = module.invariants?.[getModelCheckName(module, propertyName)];
  const { isSafety } = getSpecProperty(getSpec(scenario, module), propertyName);
  if (!mutantBounds || !scenario.explore || !isSafety) return null;
  const holds: StatePredicate =
    invariant?.holds ??
    ((view, history) =>
      judgeRun(scenario, module, { view, history }, false).findViolation(propertyName) === null);
  const bounds = { ...scenario.explore, ...mutantBounds };
  const maxStates = Math.max(defaultMaxStates, mutantBounds.states ?? 0);
  const workload = bounds.workload ?? scenario.workload ?? [];
  const params = {
    ...scenario.explore.params,
    ...module.mutants?.[mutant]?.params,
    ...variant.params,
    ...mutantBounds.params,
    mutant,
  };
  // Drop the fault script: it is scheduled by time, which the model checker ignores.
  const config = { ...buildConfig(scenario, module, { ...variant, params, workload }), script: [] };
  for (let depth = 1; ; depth++) {
    const simulation = new PartitionedSimulation(config, module.protocol, bounds as never, {
      trace: null,
      history: [],
    });
    if (bounds.cut) simulation.cutLinks(bounds.cut as never);
    const exploration = explore(simulation, {
      depth,
      states: maxStates,
      stopAtViolation: true,
      invariants: { [propertyName]: holds },
      history: getHistoryScope(getSpec(scenario, module), invariant ? [] : [propertyName]),
    });
    const violation = exploration.violations[propertyName];
    if (violation) return { choices: violation.path.length };
    if (exploration.complete || exploration.states >= maxStates) return { moreThan: depth - 1 };
  }
}
