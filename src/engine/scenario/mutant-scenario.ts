/**
 * Loads the small scenario in which a mutant (a deliberately broken version of a protocol) is fuzzed by
 * default.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { boundsOverrides, type Scenario, type Variant } from './schema/scenario';
import { name, scalar, z } from './schema/zod';

/** The scenario that a mutant names, with its parameters and bounds. */
const mutantSetupSchema = z.strictObject({
  scenario: name,
  params: z.optional(z.record(name, scalar)),
  bounds: z.optional(boundsOverrides),
});
type MutantSetup = z.infer<typeof mutantSetupSchema>;

/** The event budget for finding smaller counterexamples after the first. Raft takes 10 to 25 s. */
const EXTRA_EVENTS = 1_200_000;

export interface MutantScenario {
  readonly scenario: Scenario;
  readonly variant: Variant;
  /** The event budget for finding smaller counterexamples. */
  readonly extraEvents: number;
  /** Bounds for model checking. Undefined if the bug depends on timing, which the model checker ignores. */
  readonly bounds?: NonNullable<MutantSetup['bounds']>;
}

/**
 * Loads the scenario that a mutant names, or returns null if it names none.
 * @param loadScenario Finds a scenario by name, and throws if there is none.
 * @throws If the reference is malformed.
 */
export async function loadMutantScenario(
  module: ProtocolModule,
  mutant: string,
  loadScenario: (name: string) => Scenario | Promise<Scenario>,
): Promise<MutantScenario | null> {
  const setup = module.mutants?.[mutant]?.setup;
  if (!setup) return null;
  const { bounds, params, scenario: name } = mutantSetupSchema.parse(setup);
  return {
    scenario: await loadScenario(name),
    variant: params ? { params } : {},
    extraEvents: EXTRA_EVENTS,
    ...(bounds ? { bounds } : {}),
  };
}
