/**
 * The definitions of load measures, shared by charts, tables and claims. A measure is null if there is no
 * data.
 */

import { formatNumber } from '#/engine/text';
import { second } from '#/engine/units';
import type { Load } from './buckets';

/** Counts the values that are at most `value`, by binary search. */
function countAtMost(sorted: readonly number[], value: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] as number) <= value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Returns the nearest-rank percentile of several sorted integer lists, or null if they are empty. It bisects
 * on the value instead of merging the lists.
 * @param perMille The percentile in thousandths: 990 for p99.
 */
export function percentile(lists: readonly (readonly number[])[], perMille: number): number | null {
  const nonEmpty = lists.filter((list) => list.length > 0);
  const totalCount = nonEmpty.reduce((sum, list) => sum + list.length, 0);
  if (totalCount === 0) return null;
  const rank = Math.max(1, Math.ceil((totalCount * perMille) / 1000));
  let low = Math.min(...nonEmpty.map((list) => list[0] as number));
  let high = Math.max(...nonEmpty.map((list) => list[list.length - 1] as number));
  while (low < high) {
    const middle = low + Math.floor((high - low) / 2);
    const count = nonEmpty.reduce((sum, list) => sum + countAtMost(list, middle), 0);
    if (count >= rank) high = middle;
    else low = middle + 1;
  }
  return low;
}

export const measureNames = [
  'rate',
  'errors',
  'saturation',
  'p50',
  'p99',
  'p99.9',
  'queue depth',
  'goodput',
  'wasted work',
  'tries',
] as const;
export type MeasureName = (typeof measureNames)[number];

/** A `share` is a fraction from 0 to 1. `waiting` is a number of queued requests. */
type MeasureUnit = 'per second' | 'share' | 'ms' | 'waiting' | 'per call';

export interface Measure {
  readonly unit: MeasureUnit;
  readonly computeForUsers: (load: Load) => number | null;
  readonly computeForNode: (load: Load) => number | null;
}

const ratio = (part: number, total: number): number | null => (total === 0 ? null : part / total);
const perSecond = (count: number, { spanUs }: Load): number | null =>
  spanUs === 0 ? null : (count * second) / spanUs;

function createPercentileMeasure(perMille: number): Measure {
  const compute = ({ latencyLists }: Load): number | null => {
    const us = percentile(latencyLists, perMille);
    return us === null ? null : us / 1000;
  };
  return {
    unit: 'ms',
    computeForUsers: compute,
    computeForNode: compute,
  };
}

/** Returns null for a node without workers, where zero would be misleading. */
const nullWithoutWorkers = (load: Load, value: number | null): number | null =>
  load.capacityUs === 0 && load.arrived === 0 && load.queueMean === 0 ? null : value;

const countEnded = ({ ok, failed, unknown }: Load): number => ok + failed + unknown;

export const measures: Readonly<Record<MeasureName, Measure>> = {
  rate: {
    unit: 'per second',
    // Calls that users began.
    computeForUsers: (load) => perSecond(load.callsStarted, load),
    // Calls that began here, and requests that came here.
    computeForNode: (load) => perSecond(load.callsStarted + load.arrived, load),
  },
  errors: {
    unit: 'share',
    // Of the calls that ended: those that failed, or whose outcome is unknown.
    computeForUsers: (load) => ratio(load.failed + load.unknown, countEnded(load)),
    // Of the calls that ended here and the requests that came here: those that failed or were rejected.
    computeForNode: (load) =>
      ratio(load.failed + load.unknown + load.rejected, countEnded(load) + load.arrived),
  },
  saturation: {
    unit: 'share',
    computeForUsers: () => null,
    // Of the time that the workers had: the part in which they were at work.
    computeForNode: ({ busyUs, capacityUs }) => ratio(busyUs, capacityUs),
  },
  p50: createPercentileMeasure(500),
  p99: createPercentileMeasure(990),
  'p99.9': createPercentileMeasure(999),
  'queue depth': {
    unit: 'waiting',
    // Requests that waited for a worker anywhere, on average over the time.
    computeForUsers: ({ queueMean, spanUs }) => (spanUs === 0 ? null : queueMean),
    // Requests that waited here for a worker, on average over the time.
    computeForNode: (load) => nullWithoutWorkers(load, load.queueMean),
  },
  goodput: {
    unit: 'per second',
    // Calls that were answered while their user waited.
    computeForUsers: (load) => perSecond(load.ok, load),
    // Calls from here that were answered, and requests finished here whose caller still waited.
    computeForNode: (load) => perSecond(load.ok + load.finished - load.wasted, load),
  },
  'wasted work': {
    unit: 'share',
    // Of the worker time of all finished work anywhere: the part whose caller had already given up.
    computeForUsers: ({ wastedUs, workedUs }) => ratio(wastedUs, workedUs),
    // Of the worker time of the work finished here: the part whose caller had already given up.
    computeForNode: ({ wastedUs, workedUs }) => ratio(wastedUs, workedUs),
  },
  tries: {
    unit: 'per call',
    // Requests that were sent anywhere, for each call that a user began.
    computeForUsers: ({ tries, totalCalls }) => ratio(tries, totalCalls),
    // Requests that came here, for each call that a user began.
    computeForNode: (load) => nullWithoutWorkers(load, ratio(load.arrived, load.totalCalls)),
  },
};

function countDecimals(number: number): number {
  if (Math.abs(number) >= 100) return 0;
  if (Math.abs(number) >= 10) return 1;
  return 2;
}

/** Formats a value to three significant digits: "132 ms", "16.7 %", "1,670 per second". */
export function formatMeasure(name: MeasureName, value: number): string {
  const { unit } = measures[name];
  const number = unit === 'share' ? value * 100 : value;
  const digits = countDecimals(number);
  const text = formatNumber(Number(number.toFixed(digits)));
  return `${text} ${unit === 'share' ? '%' : unit}`;
}
