/** Counts what became of users' requests. */

import { second } from '#/engine/units';
import type { System } from '../system';
import { getStatus, type Period, type Run, sliceSent, type UserRequest } from './spans';

/** The requests of one kind. `served`, `slow` and `failed` are shares that add up to 1. */
export interface Shares {
  readonly count: number;
  readonly served: number;
  readonly slow: number;
  readonly failed: number;
  /** The share that was answered without an optional call. */
  readonly incomplete: number;
}

/** Lists the requests that were sent in a period, for each kind in the system's order. */
export function groupRequests(run: Run, period: Period): UserRequest[][] {
  const groups = run.system.kinds.map((): UserRequest[] => []);
  for (const request of sliceSent(run.requests, period)) groups[request.kind]?.push(request);
  return groups;
}

/** Measures each kind of request, in the system's order. The requests of the period must all have ended. */
export function measureShares(run: Run, period: Period): Shares[] {
  return groupRequests(run, period).map((requests) => {
    const counts = { served: 0, slow: 0, failed: 0, incomplete: 0 };
    for (const request of requests) {
      counts[getStatus(run.system, request)]++;
      if (request.missing.length > 0) counts.incomplete++;
    }
    const total = Math.max(1, requests.length);
    return {
      count: requests.length,
      served: counts.served / total,
      slow: counts.slow / total,
      failed: counts.failed / total,
      incomplete: counts.incomplete / total,
    };
  });
}

export type RequestTest = (system: System, request: UserRequest) => boolean;

export const isHarmed: RequestTest = (system, request) => getStatus(system, request) !== 'served';
export const isImpaired: RequestTest = (system, request) =>
  isHarmed(system, request) || request.missing.length > 0;

/** Returns the share of each kind's requests in a period that meet a test. */
export function measureRates(run: Run, period: Period, test: RequestTest): number[] {
  const counts = run.system.kinds.map(() => ({ all: 0, met: 0 }));
  for (const request of sliceSent(run.requests, period)) {
    const count = counts[request.kind] as (typeof counts)[number];
    count.all++;
    if (test(run.system, request)) count.met++;
  }
  return counts.map(({ all, met }) => met / Math.max(1, all));
}

/** Fewer requests than this, beyond the usual share, may be chance. */
const MIN_EXCESS = 2.5;

/**
 * Finds where a spell of bad requests at the start of a period ends. That is the point up to which they most exceed
 * their usual share (a cumulative sum), so a stray one much later doesn't prolong it.
 * @param usualRates For each kind, the share of requests that meet the test anyway.
 * @param isExpected Whether there is a known cause for a spell, so that one of the first requests is enough where none is usual.
 * @returns Whole seconds from the period's start, or 0 if there is no such spell.
 */
export function findSpellS(
  run: Run,
  period: Period,
  test: RequestTest,
  usualRates: readonly number[],
  isExpected: boolean,
): number {
  const ends = groupRequests(run, period).map((requests, kind) => {
    const usual = usualRates[kind] ?? 0;
    const allowance = usual + Math.max(0.02, Math.min(usual, 0.15));
    let excess = 0;
    let peak = 0;
    let badCount = 0;
    let failedCount = 0;
    let endUs = period.fromUs;
    let count = 0;
    for (const request of requests) {
      count++;
      const isBad = test(run.system, request);
      excess += (isBad ? 1 : 0) - allowance;
      if (isBad) badCount++;
      if (isBad && !request.isAnswered) failedCount++;
      // Slow requests come in bursts anyway, so with no known cause they must be far more than usual.
      if (!isExpected && failedCount < MIN_EXCESS && badCount < count * Math.min(0.6, 0.3 + 4 * usual))
        continue;
      const isFrequent = isExpected && usual === 0 && excess >= count / 4;
      if (excess <= peak || (excess <= MIN_EXCESS && !isFrequent)) continue;
      peak = excess;
      endUs = request.sentUs + 1;
    }
    return endUs;
  });
  return Math.ceil((Math.max(...ends) - period.fromUs) / second);
}
