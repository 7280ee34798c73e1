/** What the judge of a running shop keeps about servers, questions and orders. */

import type { LoggedMessage } from '#/engine/running/ledger';
import type { Micros } from '#/engine/sim';

/** Where a question, its answer or an order is, or how it ended. `paused` and `down` are about the server. */
export type Fate = 'under way' | 'lost' | 'cut' | 'down' | 'paused' | 'arrived';

/** A question with its answer, or an order. It changes until its messages have ended. */
export interface Exchange {
  readonly server: string;
  readonly sentUs: Micros;
  readonly messages: LoggedMessage[];
  leg: 'question' | 'answer' | 'order';
  fate: Fate;
}

/** The truth about a server, and the monitor's view of it, at one moment. */
export interface ServerRecord {
  readonly id: string;
  readonly truth: 'running' | 'paused' | 'crashed';
  /** When `truth` last changed. */
  readonly sinceUs: Micros;
  readonly misses: number;
  readonly isCalledDead: boolean;
  /** True if it is called dead, and wasn't down then or since. */
  readonly isFalseAlarm: boolean;
  readonly question: Exchange | null;
  /** The latest miss of the current silence, with the leg and fate that it had at its timeout. */
  readonly miss: (Pick<Exchange, 'leg' | 'fate' | 'messages'> & { readonly atUs: Micros }) | null;
  /** The latest answer that ended a stop of its orders, and how many misses it erased. */
  readonly comeback: { readonly atUs: Micros; readonly misses: number; readonly question: Exchange } | null;
}

export interface OrderRecord {
  readonly id: string;
  readonly startUs: Micros;
  /** The server whose turn it was. */
  readonly turn: string;
  /** As they were when the order came. */
  readonly servers: readonly ServerRecord[];
  exchange: Exchange | null;
  /** Its server's comeback, if that was just before the order. */
  comeback: ServerRecord['comeback'];
  /** When the pause began that it waited for. */
  pausedUs: Micros | null;
  isStuck: boolean;
  taken: { readonly atUs: Micros; readonly isCalledDead: boolean } | null;
}

/** Compares the monitor's verdict on a server with the truth. `unsynced` is a crash or a restart that it has yet to see. */
export function getVerdictStatus({ truth, isCalledDead, isFalseAlarm }: ServerRecord) {
  if (isFalseAlarm) return 'wrong';
  return isCalledDead === (truth === 'crashed') ? 'right' : 'unsynced';
}
