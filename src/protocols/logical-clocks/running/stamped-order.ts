/** What the judge of backups knows about one order, and what follows from its timestamps. */

import { max, pairs } from 'd3-array';
import type { LoggedMessage } from '#/engine/running/ledger';
import type { EntryOf, HybridTimestamp, Micros } from '#/engine/sim';
import type { WrittenLine } from './order';

export interface Step extends WrittenLine {
  readonly time: HybridTimestamp;
}

export interface StampedOrder {
  readonly invoked: EntryOf<'invoked'>;
  readonly steps: Step[];
  readonly messages: LoggedMessage[];
  /** The “ready” that brought Shop its latest timestamp. */
  readonly ready: LoggedMessage | undefined;
  drop?: EntryOf<'dropped'>;
  /** The delivery that a server rejected. */
  rejection?: EntryOf<'delivered'>;
}

/** Returns the first step that a backup can have without its cause, after that cause. */
export const findOrphan = ({ steps }: StampedOrder): readonly [cause: Step, effect: Step] | undefined =>
  pairs(steps).find(([cause, effect]) => effect.time.l < cause.time.l);

/** Returns the time of the backup to show: one that breaks the order, or else the true time of its last step. */
export const getBackupUs = (order: StampedOrder): Micros =>
  findOrphan(order)?.[1].time.l ?? order.steps.at(-1)?.at ?? 0;

export const listLeftOut = (order: StampedOrder): Step[] =>
  order.steps.filter(({ time }) => time.l > getBackupUs(order));

/** Returns how far its worst timestamp is from the true time. */
export const getErrorUs = ({ steps }: StampedOrder): Micros =>
  max(steps, ({ time, at }) => Math.abs(time.l - at)) ?? 0;
