import { command as commandSchema } from '#/engine/scenario/schema/command';
import { variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { buildInteractiveConfig } from '#/engine/scenario/time-limit';
import { TRACE_WINDOW } from '#/engine/share-links/adapt-run';
import { encodeLink } from '#/engine/share-links/codec';
import { MAX_INPUTS } from '#/engine/share-links/constants';
import { createPayload } from '#/engine/share-links/payload';
import { Recording } from '#/engine/sim';
import type { SimulatedPuzzle } from '../schema/puzzle';
import { getLabScenario } from './lab-scenario';
import type { RunSetup } from './live';
import type { LoadedPuzzle } from './solution';

/**
 * Encodes a run of a puzzle, positioned at its end. As on the stage, a command that is rejected has no effect.
 * @returns The fragment for `/lab/`, including `#`, or null if the run is too long for a link.
 */
export function createLabLink(
  { puzzle, module }: LoadedPuzzle<SimulatedPuzzle>,
  { scenario: { stop }, variant, commands }: RunSetup,
): string | null {
  if (commands.length > MAX_INPUTS) return null;
  const scenario = getLabScenario(puzzle, stop.atUs - puzzle.scenario.stop.atUs);
  // The digest depends on the order of keys, so simulate what the Lab will read from the link.
  const config = buildInteractiveConfig(scenario, module, variantSchema.parse(variant));
  const recording = new Recording(config, module.protocol, { window: TRACE_WINDOW });
  for (const { at, command } of commands)
    recording.applyCommand(recording.advance(at), at, commandSchema.parse(command));
  const at = scenario.stop.atUs;
  return encodeLink(
    createPayload({ scenario, module, variant, recording, index: recording.advance(at), at }),
  );
}
