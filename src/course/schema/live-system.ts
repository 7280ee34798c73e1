/** What a Live puzzle and the Lab have in common. */

import type { RunSetup } from '#/engine/runs/record-run';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { z } from '#/engine/scenario/schema/zod';
import type { Micros } from '#/engine/sim';
import type { liveSystem } from './puzzle';

/** Reads the moves `command` and `setting`. `createLabSystem` provides it, so no lesson loads its code. */
export interface ExtraMoves {
  /** True if a value has the shape of a command. */
  isCommand(value: unknown): boolean;
  isValidSetting(id: string, value: Scalar): boolean;
  /** Returns the system's variant with these settings. */
  getVariant(settings: Readonly<Record<string, Scalar>>): Variant;
}

/** A system that takes faults, as in a Live puzzle or the Lab, with the rules that no author writes. */
export interface LiveSystem extends z.infer<typeof liveSystem> {
  /** No fault begins or ends outside this. Defaults to the try, and some settling times after it. */
  readonly faultWindow?: { readonly fromUs: Micros; readonly toUs: Micros };
  /** The learner can move the faults within their window, which is the axis, but can't add or remove any. */
  readonly hasFixedFaults?: boolean;
  /** The ids of the moves that such a system starts with. */
  readonly start?: readonly string[];
  /** Its end is only where playback stops: a new fault begins there, and the run goes on. */
  readonly isContinuous?: boolean;
  /** Its run without moves may go wrong, so that is judged too, and doesn't loop. */
  readonly hasOwnFaults?: boolean;
  readonly extraMoves?: ExtraMoves;
  /** The run of a link. It is played exactly, event for event, for as long as the moves are these. */
  readonly linked?: { readonly moveIds: readonly string[]; readonly setup: RunSetup };
}
