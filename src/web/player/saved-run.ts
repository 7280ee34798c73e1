/** Converts between a player and the form in which its run is saved. */

import { MAX_INPUTS } from '#/engine/share-links/constants';
import type { RunInput } from '#/engine/sim';
import { coalesceInputs } from './coalesce-inputs';
import type { Player } from './player';
import { MAX_EVENTS_AT_OPENING } from './player-recording';
import type { KnobValues } from './session';

export interface SavedRun {
  readonly steps: readonly RunInput[];
  /** Knob overrides by id. Omitted if there are none. */
  readonly knobs?: KnobValues;
}

/** True if the run has too many commands, or too many events, for a link or a saved run. */
export function isTooLongToSave(player: Player): boolean {
  const { frontier } = player.store.getState();
  const { recording, isEndless } = player;
  if (recording.hasForgottenInputs || (isEndless && frontier > MAX_EVENTS_AT_OPENING)) return true;
  return coalesceInputs(recording.steps).length > MAX_INPUTS;
}

/** Captures the knob overrides and the commands before the cursor. */
export function toSavedRun(player: Player): SavedRun {
  const { index } = player.store.getState();
  const knobs = player.knobOverrides();
  return {
    steps: coalesceInputs(player.recording.steps.filter((input) => input.index < index)),
    ...(Object.keys(knobs).length > 0 ? { knobs } : {}),
  };
}

/** Loads a saved run and rewinds it. Returns an error message if it can no longer be replayed, otherwise null. */
export function loadSavedRun(player: Player, { steps, knobs = {} }: SavedRun): string | null {
  try {
    player.load(steps, knobs);
    player.rewind();
    return null;
  } catch {
    player.restoreDefaults();
    return 'This run was made with an earlier version of Faultline, and the present one cannot replay it.';
  }
}
