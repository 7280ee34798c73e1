/** Kept in its own module so that the compression code loads only when a link is requested. */

import { encodeLink } from '#/engine/share-links/codec';
import { createPayload } from '#/engine/share-links/payload';
import { MAX_TIME_US, Recording } from '#/engine/sim';
import { coalesceInputs } from './coalesce-inputs';
import type { Player } from './player';
import { isTooLongToSave } from './saved-run';

/**
 * Encodes the current run and cursor as a URL fragment, including `#`. Returns null if the run is too long
 * for a link.
 */
export function createShareLink(player: Player): string | null {
  if (isTooLongToSave(player)) return null;
  const { module, variant, options, recording } = player;
  const { index } = player.store.getState();
  const allInputs = recording.steps;
  const steps = coalesceInputs(allInputs);
  const context = { scenario: options.scenario, module, variant, at: player.now() };
  try {
    if (steps === allInputs) return encodeLink(createPayload({ ...context, recording, index }));
    const coalesced = new Recording(recording.config, module.protocol, { steps });
    const pastInputs = allInputs.filter((input) => input.index < index);
    const coalescedIndex = index - (pastInputs.length - coalesceInputs(pastInputs).length);
    coalesced.advance(MAX_TIME_US, Math.max(0, coalescedIndex - coalesced.frontier()));
    return encodeLink(createPayload({ ...context, recording: coalesced, index: coalescedIndex }));
  } catch {
    // The run is larger than a link can hold.
    return null;
  }
}
