/** What the judge of a shop's worker pools keeps of one visit. */

import type { LoggedMessage } from '#/engine/running/ledger';
import type { Entry, Micros } from '#/engine/sim';

export const WORKERS = 6;
/** Behind a bulkhead, these are the last of the workers. */
export const REVIEW_WORKERS = 3;

export interface PoolVisit {
  readonly id: string;
  readonly node: string;
  readonly isReview: boolean;
  readonly startUs: Micros;
  /** By kind. `answer` or `rejection` is the shop's reply, and `lookup` and `found` go to and from Reviews. */
  readonly messages: Partial<Record<string, LoggedMessage>>;
  /** What each worker held just before the request arrived. Null if it hasn't reached a running shop. */
  workers: readonly (PoolVisit | null)[] | null;
  /** The crash of Reviews that interrupted its call. */
  reviewsCrash: Entry | null;
  /** The crash of the shop that erased it. */
  shopCrash: Entry | null;
}

/** `full`: no worker was free. `late`: the shop's call timed out. `silence`: the visitor gave up. */
export type PoolEnding = 'answer' | 'full' | 'late' | 'silence';

/** Returns the workers that may take a visit. */
export function selectPool<T>(workers: readonly T[], isSplit: boolean, isReview: boolean): readonly T[] {
  if (!isSplit) return workers;
  return isReview ? workers.slice(-REVIEW_WORKERS) : workers.slice(0, -REVIEW_WORKERS);
}

/** Returns why a call to Reviews can get no reply, if that was settled before an entry. */
export function findLoss({ messages: { lookup, found }, reviewsCrash }: PoolVisit, beforeId: number) {
  const entry = reviewsCrash ?? [lookup?.end, found?.end].find((end) => end?.type === 'dropped');
  if (!entry || entry.id > beforeId) return null;
  return entry.type === 'dropped' ? entry.reason : 'crash';
}
