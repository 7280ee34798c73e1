import type { ProtocolModule } from '#/engine/contracts';
import { createExtraKnobs } from '#/engine/scenario/extra-knobs';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { assertValidCommand, assertValidVariant } from '#/engine/scenario/validate-input';
import { decodeLink, encodeLink } from '#/engine/share-links/codec';
import { LINK_VERSION } from '#/engine/share-links/constants';
import { type RunInput, SimulationError } from '#/engine/sim';
import { createLabLink } from './create-lab-link';

/**
 * Returns the fragment that opens a run that 1.x or 2.0 has saved, or null if the run is too long for one. One that no
 * longer replays becomes a link that doesn't either, for which the Lab keeps what applies, and says so.
 */
export function linkSavedRun(
  scenario: Scenario,
  module: ProtocolModule,
  { steps, knobs = {} }: { readonly steps: readonly RunInput[]; readonly knobs?: Variant['knobs'] },
): string | null {
  let variant: Variant = { knobs };
  try {
    variant = createExtraKnobs(scenario, module).toBaseVariant(variant);
    assertValidVariant(scenario, module, variant);
    for (const { command } of steps) assertValidCommand(scenario, module, command);
    const exact = createLabLink(scenario, module, { scenario, variant, commands: steps }, 0);
    // A link leaves out the steps that are rejected.
    if (exact !== null && decodeLink(exact).payload?.steps.length === steps.length) return exact;
  } catch (error) {
    if (!(error instanceof SimulationError)) throw error;
  }
  const unknown = '00000000';
  const cursor = { index: 0, at: 0 };
  return encodeLink({
    v: LINK_VERSION,
    engine: 1,
    scenario: scenario.name,
    hash: unknown,
    digest: unknown,
    variant,
    steps: [...steps],
    cursor,
  });
}
