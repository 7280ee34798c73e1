/**
 * How long an app waits for a confirmation: as long as somebody set, or as long as its own link needs. What it learns
 * is the estimator of RFC 6298, without the least of one second, which would be too long for an office.
 */

import type { Params } from '#/sim';

export interface RoundTrips {
  readonly meanUs: number;
  readonly variationUs: number;
}

/** Before the first confirmation nothing is known of the link. */
const FIRST_US = 1_000_000;
/** The clock counts in steps of this. */
const GRAIN_US = 1_000;

export const learns = ({ patience }: Params): boolean => patience === 'learned';

export function patienceUs(params: Params, trips: RoundTrips | null): number {
  if (!learns(params)) return params.timeoutUs as number;
  return trips === null ? FIRST_US : Math.round(trips.meanUs + Math.max(GRAIN_US, 4 * trips.variationUs));
}

export function learned(trips: RoundTrips | null, tookUs: number): RoundTrips {
  if (trips === null) return { meanUs: tookUs, variationUs: tookUs / 2 };
  return {
    meanUs: (7 * trips.meanUs + tookUs) / 8,
    variationUs: (3 * trips.variationUs + Math.abs(trips.meanUs - tookUs)) / 4,
  };
}
