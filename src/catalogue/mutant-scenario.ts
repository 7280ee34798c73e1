/**
 * Loads the small scenario in which a mutant is fuzzed by default, and finds its shortest violation by
 * breadth-first model checking.
 */

import type { ProtocolModule } from '#/protocols';
import { buildConfig } from '#/scenario/build-config';
import { PartitionedSimulation } from '#/scenario/explore';
import { boundsOverrides, type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { name, scalar, z } from '#/scenario/schema/zod';
import { explore } from '#/search';
import { SimulationError } from '#/sim';
import { scenarioLoaders } from './loaders';

/** The scenario that a mutant names, with its parameters and bounds. */
const fuzzTarget = z.strictObject({
  scenario: name,
  params: z.optional(z.record(name, scalar)),
  bounds: z.optional(boundsOverrides),
});
type FuzzTargetSpec = z.infer<typeof fuzzTarget>;

/** The event budget for finding smaller counterexamples after the first. It takes a few seconds. */
const EXTRA_EVENTS = 1_200_000;

export interface MutantScenario {
  readonly scenario: Scenario;
  readonly variant: Variant;
  /** The event budget for finding smaller counterexamples. */
  readonly extraEvents: number;
  /** Bounds for model checking. Undefined if the mutant needs real time to fail. */
  readonly bounds?: NonNullable<FuzzTargetSpec['bounds']>;
}

/**
 * Loads the scenario that a mutant names, or returns null if it names none.
 * @throws If the reference is malformed or the scenario doesn't exist.
 */
export async function loadMutantScenario(
  module: ProtocolModule,
  mutant: string,
): Promise<MutantScenario | null> {
  const target = module.mutants?.[mutant]?.setup;
  if (!target) return null;
  const { bounds, params, scenario: name } = fuzzTarget.parse(target);
  const load = Object.hasOwn(scenarioLoaders, name)
    ? scenarioLoaders[name as keyof typeof scenarioLoaders]
    : null;
  if (!load) throw new SimulationError(`${mutant} names the scenario ${name}, which does not exist.`);
  const scenario = schema.parse(await load());
  return {
    scenario,
    variant: params ? { params } : {},
    extraEvents: EXTRA_EVENTS,
    ...(bounds ? { bounds } : {}),
  };
}

/** The length of the shortest violation in choices, or a lower bound. */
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
  const property = module.properties[propertyName];
  if (!mutantBounds || !scenario.explore || !property || !(property.isInvariant || property.isMonotonic))
    return null;
  const bounds = { ...scenario.explore, ...mutantBounds };
  const states = Math.max(defaultMaxStates, mutantBounds.states ?? 0);
  const workload = bounds.workload ?? scenario.workload ?? [];
  const params = {
    ...scenario.explore.params,
    ...module.mutants?.[mutant]?.params,
    ...variant.params,
    ...mutantBounds.params,
    mutant,
  };
  // Scripts are timed, so they don't apply to an untimed simulation.
  const config = { ...buildConfig(scenario, module, { ...variant, params, workload }), script: [] };
  for (let depth = 1; ; depth++) {
    const untimed = new PartitionedSimulation(config, module.protocol, bounds as never, { trace: null });
    if (bounds.cut) untimed.cutLinks(bounds.cut as never);
    const exploration = explore(untimed, {
      depth,
      states,
      stopAtViolation: true,
      invariants: { [propertyName]: property.holds },
      // Operations are only tracked if there is a terminal check.
      terminalChecks: property.isInvariant ? {} : { ends: () => true },
    });
    const violation = exploration.violations[propertyName];
    if (violation) return { choices: violation.path.length };
    if (exploration.complete || exploration.states >= states) return { moreThan: depth - 1 };
  }
}
