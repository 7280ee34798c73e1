/** A run as it is kept: what was set and done in it, without what nobody could see. */

import type { Scalar } from '#/scenario/knobs';
import type { Command, Micros } from '#/sim';
import type { Player } from './player';
import { settled } from './settling';

export interface KeptRun {
  readonly steps: readonly { readonly index: number; readonly at: Micros; readonly command: Command }[];
  /** What was set for the whole run, by knob; absent where nothing was. */
  readonly knobs?: Readonly<Record<string, Scalar>>;
}

export const stepsOf = (player: Player, branch: number): KeptRun['steps'] =>
  player.recording.branch(branch).steps.flatMap((step) => ('command' in step ? [step] : []));

/** What was done up to the cursor, on the branch that is shown. */
export function keptRunOf(player: Player): KeptRun {
  const { branch, index } = player.store.getState();
  const knobs = player.settings();
  return {
    steps: settled(stepsOf(player, branch).filter((step) => step.index < index)),
    ...(Object.keys(knobs).length > 0 ? { knobs } : {}),
  };
}

/** Makes the run again, and stands at its start. A sentence where that can no longer be done; else null. */
export function replay(player: Player, { steps, knobs = {} }: KeptRun): string | null {
  try {
    player.load(steps, knobs);
    player.start();
    return null;
  } catch {
    player.restore();
    return 'This run was made with an earlier version of the lab, and the present one cannot replay it.';
  }
}
