/** What dragging a fault's bar, or one of its ends, does to its span. */

import { least } from 'd3-array';
import type { Span } from '#/course/puzzles/live-moves';
import { clamp } from '#/web/drawing/geometry';
import { type Axis, getGridStep } from './axis';

/** `whole` keeps the span's length. */
export type SpanPart = 'from' | 'to' | 'whole';

/**
 * Returns the nearest marked moment within `reach`, or else the nearest round value.
 * @param reach In the axis's unit.
 */
export function snap(axis: Axis, marked: readonly number[], value: number, reach: number): number {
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
  axis: Axis,
  { fromUs, toUs }: Span,
  part: SpanPart,
  at: number,
  latestUs: number,
): Span {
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
