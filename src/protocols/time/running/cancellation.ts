/** What the judge of cancellations knows about one order. */

import type { LoggedMessage } from '#/engine/running/ledger';
import { type EntryOf, hybridClock, type Micros } from '#/engine/sim';
import type { Timestamp } from '../types';

interface Save {
  /** The write reaches its server. */
  readonly arrival: EntryOf<'delivered'>;
  /** Set once the server has stored it, and said “done”. */
  stored?: { readonly at: Micros; readonly timestamp: Timestamp };
}

type StoredSave = Required<Save>;

export interface Cancellation {
  readonly invoked: EntryOf<'invoked'>;
  readonly messages: LoggedMessage[];
  /** That of “ordered”, and then that of “cancelled”. */
  readonly saves: Save[];
  /** True if A's update reached B before “cancelled” did. */
  isUpdateFirst: boolean;
  /** What kept a write from being saved. */
  failure?: EntryOf<'dropped' | 'crashed'>;
  /** B's update to A was dropped. */
  missedUpdate?: EntryOf<'dropped'>;
}

/** Compares the two writes of an order. Returns null unless both are stored. */
export function compareSaves({ saves }: Cancellation) {
  if (!saves[1]?.stored) return null;
  const [order, cancel] = saves as [StoredSave, StoredSave];
  const passedUs = cancel.arrival.at - order.arrival.at;
  return {
    order,
    cancel,
    /** B wins a tie. */
    isReversed: hybridClock.compare(cancel.stored.timestamp, order.stored.timestamp) === -1,
    passedUs,
    /** How far A's clock was ahead of B's, if each stamped with its own. */
    skewUs: order.stored.timestamp.l + passedUs - cancel.stored.timestamp.l,
    /** How long A held the order back. */
    waitUs: order.stored.at - order.arrival.at,
  };
}
