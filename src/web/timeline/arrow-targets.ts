/** Finds the arrows under a pointer, and how far a head can move. Lengths are in the units of `draw-lanes.ts`. */

import { least, min, range } from 'd3-array';
import type { LaneArrow, LaneDiagram } from '#/course/puzzles/lane-diagram';
import { getMessageId, type MessageFault } from '#/course/puzzles/live-moves';
import type { Point } from '#/engine/contracts';
import { ms } from '#/engine/units';
import { clamp, getDistance, getDistanceToSegment, type Segment } from '#/web/drawing/geometry';
import type { DelayEditor } from './DelaySlider';
import { getX, type LaneLayout, type Plot } from './draw-lanes';
import { getGridStep, type TimelineRange } from './timeline-range';

/** A pointer can't tell arrows apart whose distances from it differ by less. */
const AMBIGUITY = 3;
/** About how many presses of a key take a head across the axis. */
const KEY_STOPS = 40;

export interface ArrowTarget {
  /** "vote 1 A>B". */
  readonly id: string;
  readonly message: MessageFault['message'];
  readonly arrow: LaneArrow;
  readonly segment: Segment;
}

/** Lists the messages that leave within the drawing, in order, with those for which a bundle draws no arrow. */
export function listArrowTargets(diagram: LaneDiagram, layout: LaneLayout, plot: Plot): ArrowTarget[] {
  const placed = new Map(layout.arrows.map(({ arrow, segment }) => [arrow, segment]));
  const bundled = new Set(layout.bundles.flat(2));
  return diagram.arrows.flatMap((arrow) => {
    const { message, from, to, sender, receiver } = arrow;
    if (!message || from < plot.axis.from || !(placed.has(arrow) || bundled.has(arrow))) return [];
    const segment = placed.get(arrow) ?? [
      [getX(plot, from), layout.getY(sender)],
      [getX(plot, to), layout.getY(receiver)],
    ];
    return { id: getMessageId(message), message, arrow, segment };
  });
}

/** Returns the nearest head within `reach`. Where heads meet, the nearest line decides. */
export function findHead(
  heads: readonly ArrowTarget[],
  point: Point,
  reach: number,
): ArrowTarget | undefined {
  return least(
    heads.filter(({ segment }) => getDistance(point, segment[1]) <= reach),
    ({ segment }) => getDistance(point, segment[1]) + getDistanceToSegment(point, segment) / 10,
  );
}

/** Returns the arrows that a tap may mean: the nearest within `reach`, and all that are about as near. */
export function findArrows(targets: readonly ArrowTarget[], point: Point, reach: number): ArrowTarget[] {
  const getGap = ({ segment }: ArrowTarget) => getDistanceToSegment(point, segment);
  const nearest = min(targets, getGap) ?? Infinity;
  return nearest <= reach ? targets.filter((target) => getGap(target) <= nearest + AMBIGUITY) : [];
}

/** Returns the delay that takes a head to the end of the axis, or else the longest one. */
export const getHeadLimitUs = (axis: TimelineRange, { to }: LaneArrow, editor: DelayEditor): number =>
  Math.min(editor.maxUs, editor.delayUs + ms * Math.max(0, Math.floor((axis.to - to) / ms)));

/** Rounds the delay of a dragged head. */
export function snapDelay(axis: TimelineRange, wantedUs: number, minUs: number, limitUs: number): number {
  const stepUs = Math.max(ms, getGridStep(axis));
  return wantedUs >= limitUs ? limitUs : clamp(stepUs * Math.round(wantedUs / stepUs), minUs, limitUs);
}

/** Lists the delays through which the arrow keys move a head, in order. Its own is among them. */
export function listDelayStops(axis: TimelineRange, arrow: LaneArrow, editor: DelayEditor): number[] {
  const stepUs = Math.max(ms, getGridStep(axis, KEY_STOPS));
  const limitUs = getHeadLimitUs(axis, arrow, editor);
  const stops = [editor.minUs, ...range(stepUs, limitUs, stepUs), limitUs, editor.delayUs];
  return [...new Set(stops)].sort((a, b) => a - b);
}
