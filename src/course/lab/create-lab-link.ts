import type { ProtocolModule } from '#/engine/contracts';
import { type RunSetup, recordRun } from '#/engine/runs/record-run';
import { command as commandSchema } from '#/engine/scenario/schema/command';
import { type Scenario, variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { encodeLink } from '#/engine/share-links/codec';
import { MAX_INPUTS } from '#/engine/share-links/constants';
import { createPayload } from '#/engine/share-links/payload';
import type { Micros } from '#/engine/sim';

/**
 * Encodes a run as a link. A command that the run rejects has no effect, and is left out.
 * @param scenario The one that the Lab loads by its name. It may have another time limit than the run's.
 * @param atUs Where the link opens. Defaults to the run's end.
 * @returns The fragment for `/lab/`, including `#`, or null if the run is too long for a link.
 */
export function createLabLink(
  scenario: Scenario,
  module: ProtocolModule,
  setup: RunSetup,
  atUs: Micros = setup.scenario.stop.atUs,
): string | null {
  if (setup.commands.length > MAX_INPUTS) return null;
  // The digest depends on the order of keys, so simulate what the Lab will read from the link.
  const variant = variantSchema.parse(setup.variant);
  const commands = setup.commands.map((timed) => ({ ...timed, command: commandSchema.parse(timed.command) }));
  const { recording, error } = recordRun({ ...setup, variant, commands }, module);
  if (error !== null) return null;
  const rejected = recording.trace.flatMap((entry) =>
    entry.type === 'command' && entry.rejection !== null ? entry.command : [],
  );
  const accepted = commands.filter(({ command }) => !rejected.includes(command));
  if (accepted.length < commands.length) {
    const timed = accepted.map(({ at, command }) => ({ at, command }));
    return createLabLink(scenario, module, { ...setup, commands: timed }, atUs);
  }
  const untilUs = setup.scenario.runLength === 'fixed' ? setup.scenario.stop.atUs : undefined;
  const at = Math.round(atUs);
  return encodeLink(
    createPayload({ scenario, module, variant, untilUs, recording, index: recording.indexAt(at), at }),
  );
}
