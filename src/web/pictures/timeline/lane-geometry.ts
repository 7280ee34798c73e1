/** Lays out lanes. Time runs to the right in the wide form, and downwards in the narrow one. */

import {
  type LaneRun,
  MIN_AXIS_WIDTH,
  measureLabel,
  type TimelineLayout,
  type TimelineMessage,
} from '#/course/pictures/timeline/drawing';
import type { Segment } from '#/web/drawing/geometry';
import { type Box, placeLabels, toBox } from '#/web/drawing/place-labels';
import { TICK_HEIGHT, TIER_HEIGHT } from './annotations';

/** x is in percent of the drawing's width, and y in pixels. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export const toSegment = (a: Point, b: Point): Segment => [
  [a.x, a.y],
  [b.x, b.y],
];

export const MARK_RADIUS = 15;
/** The drawing's width on a phone, in pixels. */
export const NARROW_WIDTH = 326;
const HEADER_HEIGHT = 46;
const LABEL_HEIGHT = 19;
/** The cross at the end of a lost message. */
const CROSS_SIZE = 12;
/** Where a label may sit on its arrow, best first. */
const LABEL_FRACTIONS = [0.5, 0.36, 0.64, 0.25, 0.75, 0.16, 0.84];

export interface LaneGeometry {
  readonly height: number;
  /** The edges of the lanes, without notes. */
  readonly top: number;
  readonly bottom: number;
  readonly bandThickness: number;
  /** The least width in pixels. Distances across narrow lanes grow with the real width. */
  readonly width: number;
  /** @param offset Pixels towards the next lane. */
  getPoint(row: number, at: number, offset?: number): Point;
  /** Overrides where the centre of a label may be, best first. */
  getLabelPoints?(message: TimelineMessage, start: Point, end: Point): readonly Point[] | null;
}

export function getLaneGeometry(
  { lanes, length, tiers, ticks }: TimelineLayout,
  isNarrow: boolean,
): LaneGeometry {
  const last = lanes.length - 1;
  if (isNarrow) {
    const isRoomy = last === 1;
    const tightInset = last === 2 ? 12 : 9;
    const inset = isRoomy ? 14 : tightInset;
    const left = inset + (ticks.length > 0 ? 14 : 0);
    const axis = Math.round(Math.max(200, Math.min(400, length * (isRoomy ? 0.7 : 0.9))));
    return {
      height: HEADER_HEIGHT + axis + 8,
      top: HEADER_HEIGHT,
      bottom: HEADER_HEIGHT + axis + 8,
      bandThickness: isRoomy ? 76 : 22,
      width: NARROW_WIDTH,
      getPoint: (row, at, offset = 0) => ({
        x: left + (row * (100 - inset - left)) / last + (100 * offset) / NARROW_WIDTH,
        y: HEADER_HEIGHT + 6 + (at * axis) / 100,
      }),
    };
  }
  const spacing = [116, 96, 80][last - 1] ?? 68;
  const top = tiers.above * TIER_HEIGHT;
  const bottom = top + 36 + last * spacing + (ticks.length > 0 ? TICK_HEIGHT : 0);
  return {
    height: bottom + tiers.below * TIER_HEIGHT,
    top,
    bottom,
    bandThickness: 26,
    width: MIN_AXIS_WIDTH,
    getPoint: (row, at, offset = 0) => ({ x: at, y: top + 18 + row * spacing + offset }),
  };
}

/** Returns how far a mark or band at this place reaches out from its lane, in pixels. */
export function getClearance(
  { marks, bands }: LaneRun,
  geometry: LaneGeometry,
  row: number,
  at: number,
): number {
  const hasMark = marks.some((mark) => mark.row === row && Math.abs(mark.at - at) < 1.5);
  const hasBand = bands.some((band) => band.row === row && band.from <= at && at <= band.until);
  return Math.max(hasMark ? MARK_RADIUS + 2 : 0, hasBand ? geometry.bandThickness / 2 + 1 : 0);
}

export interface Arrow extends TimelineMessage {
  readonly start: Point;
  readonly end: Point;
  /** Null if an equal label beside it stands for both, as in a broadcast. */
  readonly label: Point | null;
}

export const interpolate = (a: Point, b: Point, fraction: number): Point => ({
  x: Math.round(100 * (a.x + (b.x - a.x) * fraction)) / 100,
  y: Math.round(a.y + (b.y - a.y) * fraction),
});

/** Returns each message's arrow, with its label where it covers the least of other labels, bands, marks and crosses. */
export function layOutArrows(run: LaneRun, geometry: LaneGeometry): readonly Arrow[] {
  const toPixels = ({ x, y }: Point) => [(x * geometry.width) / 100, y] as const;
  const getPixels = (row: number, at: number, offset = 0) => toPixels(geometry.getPoint(row, at, offset));
  const half = geometry.bandThickness / 2;
  const boxes = [
    ...run.bands.map(({ row, from, until }) =>
      toBox(getPixels(row, from, -half), getPixels(row, until, half)),
    ),
    ...run.marks.map(
      ({ row, at }): Box => ({ at: getPixels(row, at), size: [2 * MARK_RADIUS, 2 * MARK_RADIUS] }),
    ),
  ];
  const arrows = run.messages.map((message, i) => {
    const { sender, receiver, from, until, reach, text } = message;
    const direction = Math.sign(receiver - sender);
    const start = geometry.getPoint(sender, from, direction * getClearance(run, geometry, sender, from));
    const target = geometry.getPoint(
      receiver,
      until,
      -direction * getClearance(run, geometry, receiver, until),
    );
    // A message that doesn't arrive ends short of its receiver, but at its own time.
    const startAtEnd = geometry.getPoint(
      sender,
      until,
      direction * getClearance(run, geometry, sender, from),
    );
    const end = interpolate(startAtEnd, target, reach);
    const isRepeat = run.messages
      .slice(0, i)
      .some(
        (other) =>
          other.text === text &&
          ((other.sender === sender && other.from === from) ||
            (other.receiver === receiver && other.until === until)),
      );
    const aboveCross = reach < 1 ? [{ x: end.x, y: end.y - LABEL_HEIGHT }] : [];
    const points = isRepeat
      ? []
      : (geometry.getLabelPoints?.(message, start, end) ??
        LABEL_FRACTIONS.map((fraction) => interpolate(start, end, fraction)).concat(aboveCross));
    const size = [measureLabel(text) + 4, LABEL_HEIGHT] as const;
    return { ...message, start, end, places: points.map((point) => ({ at: toPixels(point), size, point })) };
  });
  const crosses = arrows
    .filter(({ reach }) => reach < 1)
    .map(({ end }): Box => ({ at: toPixels(end), size: [CROSS_SIZE, CROSS_SIZE] }));
  const places = placeLabels(arrows, { boxes: [...boxes, ...crosses] });
  return arrows.map((arrow, i) => ({ ...arrow, label: places[i]?.point ?? null }));
}
