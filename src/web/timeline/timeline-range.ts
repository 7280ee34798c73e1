/** The values that the timeline spans: microseconds of virtual time, or for a play the number of moves. */

import { range, tickStep } from 'd3-array';
import { formatAxisTime } from '#/course/puzzles/fault-spans';
import { listTicks } from '#/course/ticks';

export interface TimelineRange {
  /** Is labelled 0. */
  readonly from: number;
  readonly to: number;
  readonly unit: 'time' | 'steps';
}

/** About how many places a dragged or stepped value can take. */
const GRID_POINTS = 100;

/** A run that is only watched fills at least this share of its axis. */
const MIN_RUN_SHARE = 0.7;

/** Returns the end of an axis that reaches `wantedUs`, unless a run from `fromUs` to `endUs` would look lost on it. */
export const fitAxisEnd = (fromUs: number, endUs: number, wantedUs: number): number =>
  Math.max(endUs, Math.min(wantedUs, Math.round(fromUs + (endUs - fromUs) / MIN_RUN_SHARE)));

/** Returns 0 for the axis's start and 1 for its end. */
export const toShare = ({ from, to }: TimelineRange, value: number): number => (value - from) / (to - from);

export const formatValue = ({ from, to, unit }: TimelineRange, value: number): string =>
  unit === 'time' ? formatAxisTime(value - from, to - from) : `move ${Math.ceil(value - from)}`;

/** Lists about `count` values at round distances from the start. No value lies between two steps. */
export const listRoundValues = ({ from, to, unit }: TimelineRange, count: number): number[] =>
  listTicks(0, to - from, Math.max(unit === 'steps' ? 1 : 0, (to - from) / count)).map((tick) => from + tick);

/** Returns the round distance between the values to which a drag snaps. */
export const getGridStep = ({ from, to, unit }: TimelineRange, points = GRID_POINTS): number =>
  unit === 'time' ? Math.max(1, tickStep(0, to - from, points)) : 1;

/** Lists the values at which the arrow keys stop, in order: every step, or the marked times and about 20 round ones. */
export function listStops(axis: TimelineRange, marked: readonly number[], until = axis.to): number[] {
  // A playhead can't stand between two steps.
  const values =
    axis.unit === 'steps' ? range(axis.from, until + 1) : [...listRoundValues(axis, 20), ...marked, until];
  return [...new Set(values)].filter((value) => axis.from <= value && value <= until).sort((a, b) => a - b);
}
