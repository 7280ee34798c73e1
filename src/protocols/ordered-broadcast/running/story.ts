/** What sets one lesson's running chat apart from the others. */

import type { RunningSystem } from '#/engine/running/running-system';
import type { Micros } from '#/engine/sim';
import type { Draft } from './roles';

/** A post that is shown before a cause, two posts that are shown in both orders, and a read that misses a saved post. */
export type Anomaly = 'early' | 'swapped' | 'stale';

export interface Story {
  /** The name of each server's user, by server, from left to right. */
  readonly users: Readonly<Record<string, string>>;
  readonly coordinator: string;
  /** Names a server in a sentence. */
  nameServer(id: string): string;
  /** What counts as wrong. Without `early`, a post before its cause counts as `swapped`. */
  readonly harms: readonly Anomaly[];
  readonly statusNames: RunningSystem['statusNames'];
  /** True if messages cross the stage without their texts. */
  readonly hidesTexts?: boolean;
  readonly gapUs: Micros;
  readonly playbackUsPerSecond: Micros;
  /** Every link's usual delay, which is also the lowest value and the step of each slider. */
  readonly delayMs: number;
  /** By slider id. */
  readonly delays: Readonly<
    Record<
      string,
      { readonly label: string; readonly link: readonly [string, string]; readonly maxMs: number }
    >
  >;
  /** Returns the requests of one round, gap by gap. A step without a draft is a read. */
  getRound(number: number): readonly (readonly { server: string; afterMs?: number; draft?: Draft }[])[];
}

/** Returns the id of the node that stands for a server's user. */
export const getUserId = (server: string): string => `${server}-user`;
