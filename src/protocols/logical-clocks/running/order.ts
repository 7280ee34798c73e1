/** What the judge of a merged log knows about one order. */

import type { LoggedMessage } from '#/engine/running/ledger';
import type { EntryOf, Micros, NodeId } from '#/engine/sim';
import type { LogLine } from '../types';

/** In the order of an order's steps. */
export const SERVERS = ['shop', 'payment', 'kitchen'] as const;
/** The stage lists the lines of this many orders. */
export const SHOWN_ORDERS = 2;

export interface WrittenLine extends LogLine {
  readonly node: NodeId;
  /** The true time. */
  readonly at: Micros;
}

/** A line that the merged log lists above one that was written earlier. */
export interface Inversion {
  readonly line: WrittenLine;
  readonly earlier: WrittenLine;
}

export interface Order {
  readonly invoked: EntryOf<'invoked'>;
  /** The id of the order before it. */
  readonly previousCall: string | undefined;
  readonly lines: WrittenLine[];
  readonly messages: LoggedMessage[];
  drop?: EntryOf<'dropped'>;
  /** Its first line that is listed above its own previous step. */
  aboveCause?: Inversion | undefined;
  /** Its first line that is listed above an earlier line of the same server. */
  aboveOwn?: Inversion | undefined;
  /** Its first line that is listed above any earlier line. */
  aboveEarlier?: Inversion | undefined;
}
