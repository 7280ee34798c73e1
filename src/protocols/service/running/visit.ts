/** What the judge of a shop keeps of one visit. */

import type { Breaker } from '#/engine/policies/breaker';
import type { LoggedMessage } from '#/engine/running/ledger';
import type { Entry, Micros } from '#/engine/sim';
import type { ServiceMessages } from '../types';

export const THREADS = 4;
/** A breaker opens once `failures` of the last `window` calls have timed out. */
export const BREAKER = { failures: 3, window: 5 };

export interface BreakerFacts {
  readonly mode: Breaker['mode'];
  /** The mode that it had before, and when that ended. */
  readonly previousMode: Breaker['mode'];
  readonly sinceUs: Micros;
  /** Whether a crash of the shop has closed it, and no call has succeeded since. */
  readonly isReset: boolean;
}

/** The shop's call to Payments, which blocks a thread until it ends. */
export interface Call {
  readonly startUs: Micros;
  readonly messages: LoggedMessage[];
  end: { readonly reason: 'reply' | 'timeout' | 'crash'; readonly entry: Entry } | null;
  /** What Payments has done with it. `crashed`: Payments crashed before it had charged the card. */
  work: 'none' | 'running' | 'charged' | 'crashed';
  /** When that work was finished or interrupted. */
  workEnd: Entry | null;
  isProbe: boolean;
}

/** The shop, just before a request arrived. */
export interface Arrival {
  readonly atUs: Micros;
  /** The calls that blocked a thread, oldest first. */
  readonly calls: readonly Call[];
  /** Null without a breaker. */
  readonly breaker: BreakerFacts | null;
  /** Whether Payments was running, and its link wasn't cut. */
  readonly isPaymentsUp: boolean;
}

/** `silence`: the visitor gave up. The others are the shop's answer, or its reason for a rejection. */
export type Ending = 'answer' | 'silence' | ServiceMessages['rejection']['reason'];

export interface Visit {
  readonly id: string;
  readonly node: string;
  readonly isPayment: boolean;
  readonly startUs: Micros;
  /** The request, and then the shop's reply. */
  readonly messages: LoggedMessage[];
  /** Null if the request hasn't reached a running shop. */
  arrival: Arrival | null;
  call: Call | null;
  end: { readonly ending: Ending; readonly atUs: Micros } | null;
}
