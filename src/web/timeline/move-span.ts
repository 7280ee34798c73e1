/** What dragging a fault's bar, or one of its ends, does to its span. */

import { least, rollups } from 'd3-array';
import type { FaultSpan } from '#/course/puzzles/live-moves';
import { clamp } from '#/web/drawing/geometry';
import { getGridStep, listStops, type TimelineRange } from './timeline-range';

/** `whole` keeps the span's length. */
export type SpanPart = 'from' | 'to' | 'whole';

/**
 * Returns the nearest marked moment within `reach`, or else the nearest round value.
 * @param reach In the axis's unit.
 */
export function snap(axis: TimelineRange, marked: readonly number[], value: number, reach: number): number {
  const nearest = least([axis.from, ...marked], (moment) => Math.abs(moment - value)) as number;
  if (Math.abs(nearest - value) <= reach) return nearest;
  const step = getGridStep(axis);
  return axis.from + Math.round((value - axis.from) / step) * step;
}

/**
 * Moves a part of a span to a time. An end at the right edge means that the fault is never repaired.
 * @param at For `whole`, the new start.
 * @param latestUs No fault begins or ends after this.
 */
export function moveSpan(
  axis: TimelineRange,
  { fromUs, toUs }: FaultSpan,
  part: SpanPart,
  at: number,
  latestUs: number,
): FaultSpan {
  const step = getGridStep(axis);
  const lastStartUs = Math.floor(Math.min(axis.to, latestUs) - step);
  switch (part) {
    case 'from':
      return { fromUs: Math.max(axis.from, Math.min(at, lastStartUs, (toUs ?? Infinity) - step)), toUs };
    case 'to':
      return {
        fromUs,
        toUs:
          at >= Math.min(axis.to, latestUs) - step / 2
            ? null
            : Math.max(at, Math.min(latestUs, fromUs + step)),
      };
    case 'whole': {
      const lengthUs = toUs === null ? 0 : toUs - fromUs;
      const startUs = clamp(at, axis.from, Math.min(lastStartUs, latestUs - lengthUs));
      return { fromUs: startUs, toUs: toUs === null ? null : startUs + lengthUs };
    }
  }
}

/** Returns the time by which a part is held. Null is an end that never comes. */
export const getEdge = ({ fromUs, toUs }: FaultSpan, part: SpanPart): number | null =>
  part === 'to' ? toUs : fromUs;

/** Lists the spans through which the arrow keys move a part, in order. They all differ, and `span` is among them. */
export function listSpanStops(
  axis: TimelineRange,
  span: FaultSpan,
  part: SpanPart,
  marked: readonly number[],
  latestUs: number,
): FaultSpan[] {
  const moved = listStops(axis, marked).map((at) => moveSpan(axis, span, part, at, latestUs));
  return rollups(
    [span, ...moved],
    ([first]) => first as FaultSpan,
    (one) => getEdge(one, part) ?? Number.MAX_VALUE,
  )
    .sort(([a], [b]) => a - b)
    .map(([, one]) => one);
}
