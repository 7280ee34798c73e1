/** The timeline's linear axis. Its values are microseconds of virtual time, or for a play the number of moves. */

import { range, tickStep, ticks } from 'd3-array';
import { formatAxisTime } from '#/course/puzzles/fault-spans';

export interface TimelineRange {
  /** Is labelled 0. */
  readonly from: number;
  readonly to: number;
  readonly unit: 'time' | 'steps';
}

/** About how many places a dragged or stepped value can take. */
const GRID_POINTS = 100;

/** Returns 0 for the axis's start and 1 for its end. */
export const toShare = ({ from, to }: TimelineRange, value: number): number => (value - from) / (to - from);

export const formatValue = ({ from, to, unit }: TimelineRange, value: number): string =>
  unit === 'time' ? formatAxisTime(value - from, to - from) : `step ${Math.ceil(value - from)}`;

export const listTicks = ({ from, to, unit }: TimelineRange, count: number): number[] =>
  ticks(0, to - from, unit === 'time' ? count : Math.min(count, to - from)).map((tick) => from + tick);

/** Returns the round distance between the values to which a drag snaps. */
export const getGridStep = ({ from, to, unit }: TimelineRange, points = GRID_POINTS): number =>
  unit === 'time' ? Math.max(1, tickStep(0, to - from, points)) : 1;

/** Lists the values at which the arrow keys stop, in order: every step, or the marked times and about 20 round ones. */
export function listStops(axis: TimelineRange, marked: readonly number[], until = axis.to): number[] {
  // A playhead can't stand between two steps.
  const values =
    axis.unit === 'steps' ? range(axis.from, until + 1) : [...listTicks(axis, 20), ...marked, until];
  return [...new Set(values)].filter((value) => axis.from <= value && value <= until).sort((a, b) => a - b);
}
