/** What the judge of a herd of phones keeps of one second. */

import type { LoggedMessage } from '#/engine/running/ledger';
import type { Micros } from '#/engine/sim';

export const PHONE_COUNT = 20;
/** How many calls the service holds, with the one in progress. */
export const ROOM = 5;
export const WORK_US = 100_000;
/** The service sends this score number when it restarts, to close the connections that it has forgotten. */
export const RESET_NUMBER = 0;

export interface Wait {
  readonly fromUs: Micros;
  readonly durationUs: Micros;
}

export interface Call {
  readonly request: LoggedMessage;
  /** What came before it. Null if the phone called at once. */
  readonly wait: Wait | null;
  reply?: LoggedMessage;
}

export type Phone =
  | { readonly mode: 'online' }
  | { readonly mode: 'calling'; readonly call: Call }
  /** Its `call` has failed, and is null before a first call. */
  | { readonly mode: 'waiting'; readonly call: Call | null; readonly wait: Wait };

/** Lasts from when one phone goes offline until all are back. */
export interface Outage {
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
  readonly isTotal: boolean;
  readonly rejectedCount: number;
}

export interface Period {
  readonly id: string;
  readonly startUs: Micros;
  /** The calls that reached the service, or were dropped on their way. */
  readonly calls: Call[];
  /** The scores that reached the phones, or were dropped on their way. */
  readonly scores: LoggedMessage[];
}

export const hasArrived = ({ end }: LoggedMessage): boolean => end?.type === 'delivered';
export const isRejected = ({ reply }: Call): boolean => reply?.sent.kind === 'rejection';
