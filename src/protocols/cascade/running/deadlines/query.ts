/** What the judge of a database keeps of one user's request. */

import type { LoggedMessage } from '#/engine/running/ledger';
import type { Entry, Micros } from '#/engine/sim';
import { ms, second } from '#/engine/units';

/** One user comes per gap. */
export const GAP_US = 200 * ms;
export const PATIENCE_US = second;
export const QUEUE_CAPACITY = 8;
/** The margin of the design that has one. */
export const MARGIN_US = 500 * ms;

export interface Query {
  readonly id: string;
  /** Counts the users, from 1. */
  readonly call: number;
  readonly request: LoggedMessage;
  /** When it reached the head of the queue, and how long a request's work took then, and since when. */
  turn: { readonly atUs: Micros; readonly workUs: Micros; readonly workSinceUs: Micros } | null;
  reply?: LoggedMessage;
  /** The crash of the database that erased it. */
  crash: Entry | null;
  /** When its user gave up. */
  leftUs: Micros | null;
}

/** Returns how long a request that has had its turn waited in the queue. */
export const getWaitUs = ({ turn, request }: Query): Micros => Number(turn?.atUs) - Number(request.end?.at);

export const getTravelUs = (message: LoggedMessage | undefined): Micros =>
  Number(message?.end?.at) - Number(message?.sent.at);
