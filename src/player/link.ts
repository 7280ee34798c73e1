/** A run as a link. In a file of its own, because packing is fetched only when somebody wants a link. */

import { payloadOf } from '#/scenario/link/payload';
import { encodeLink } from '#/scenario/link/text';
import { LAST_MOMENT, Recording } from '#/sim';
import { stepsOf } from './kept-run';
import type { Player } from './player';
import { settled } from './settling';

/** The run that is shown, seen from its cursor, as the end of an address from `#` on; null where it is too long. */
export function linkOf(player: Player): string | null {
  const { module, variant, options, recording } = player;
  const { branch, index } = player.store.getState();
  const all = stepsOf(player, branch);
  const steps = settled(all);
  const standing = { scenario: options.scenario, module, variant, at: player.now() };
  try {
    if (steps === all) return encodeLink(payloadOf({ ...standing, recording, branch, index }));
    const shorter = new Recording(recording.config, module.protocol, { steps });
    const passed = all.filter((step) => step.index < index);
    const place = index - (passed.length - settled(passed).length);
    shorter.advance(0, LAST_MOMENT, Math.max(0, place - shorter.frontier(0)));
    return encodeLink(payloadOf({ ...standing, recording: shorter, branch: 0, index: place }));
  } catch {
    // More steps than a link may carry.
    return null;
  }
}
