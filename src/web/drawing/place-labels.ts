/** Chooses among the places that a label may take, so that it covers as little as possible. */

import type { Point } from '#/engine/contracts';
import { clamp, findCrossing, getDistance, interpolate, move, type Segment } from './geometry';

export interface Box {
  /** The centre. */
  readonly at: Point;
  readonly size: Point;
}

export interface Label<Place extends Box = Box> {
  /** In order of preference. */
  readonly places: readonly Place[];
  /** Leaves the label out if it would cover a box or another label or, with `line`, even cross a line. */
  readonly omitOn?: 'box' | 'line' | undefined;
}

export interface Obstacles {
  readonly bounds?: Box;
  readonly boxes?: readonly Box[];
  readonly lines?: readonly Segment[];
}

/** Covering anything costs at least `cover`, and then grows with the area. */
const COSTS = { rank: 0.01, line: 10, cover: 1_000 };
/** Later rounds let a label make way for those that were placed after it. */
const ROUNDS = 3;

const getSharedLength = (a: Box, b: Box, axis: 0 | 1): number =>
  clamp(
    (a.size[axis] + b.size[axis]) / 2 - Math.abs(a.at[axis] - b.at[axis]),
    0,
    Math.min(a.size[axis], b.size[axis]),
  );

/** Returns the area that two boxes share. */
export function getOverlap(a: Box, b: Box): number {
  const width = getSharedLength(a, b, 0);
  return width && width * getSharedLength(a, b, 1);
}

/** Adds a margin on each side of a box. */
export const grow = ({ at, size }: Box, margin: number): Box => ({
  at,
  size: move(size, [margin, margin], 2),
});

/** Returns squares that cover a line of some width. */
export function listLineBoxes(line: Segment, width: number): readonly Box[] {
  const count = Math.ceil(getDistance(...line) / width) || 1;
  return Array.from({ length: count + 1 }, (_, i) => ({
    at: interpolate(line, i / count),
    size: [width, width],
  }));
}

/** Returns the shortest distance between two boxes, which is 0 if they overlap. */
export function getBoxGap(a: Box, b: Box): number {
  const getGap = (i: 0 | 1) => Math.max(0, Math.abs(a.at[i] - b.at[i]) - (a.size[i] + b.size[i]) / 2);
  return Math.hypot(getGap(0), getGap(1));
}

/** Returns the point of a box that is nearest to a point. */
export const getNearestPoint = ({ at, size }: Box, [x, y]: Point): Point => [
  clamp(x, at[0] - size[0] / 2, at[0] + size[0] / 2),
  clamp(y, at[1] - size[1] / 2, at[1] + size[1] / 2),
];

export function sumOverlaps(box: Box, others: readonly Box[]): number {
  const [x, width] = [box.at[0], box.size[0]];
  let sum = 0;
  // Every placer spends most of its time here, on boxes that are far apart.
  for (const other of others)
    if (2 * Math.abs(other.at[0] - x) < width + other.size[0]) sum += getOverlap(box, other);
  return sum;
}

/** Returns the nearest box that lies between the origin and the corner `bounds`. */
export function moveInside({ at, size }: Box, bounds: Point): Box {
  const toInside = (axis: 0 | 1) => clamp(at[axis], size[axis] / 2 + 1, bounds[axis] - size[axis] / 2 - 1);
  return { at: [toInside(0), toInside(1)], size };
}

/** Returns the box between two opposite corners. */
export const toBox = ([x1, y1]: Point, [x2, y2]: Point): Box => ({
  at: [(x1 + x2) / 2, (y1 + y2) / 2],
  size: [Math.abs(x2 - x1), Math.abs(y2 - y1)],
});

/** Returns the box of a label that stands `gap` away from a point. Each coordinate of `side` is −1, 0 or 1. */
export function getBoxBeside(point: Point, side: Point, gap: number, size: Point): Box & { offset: Point } {
  const offset = move([0, 0], side, side[0] && side[1] ? 0.65 * gap : gap);
  return { at: move(move(point, offset), [side[0] * size[0], side[1] * size[1]], 0.5), size, offset };
}

/** A line that passes through a box crosses one of its diagonals. */
export function crosses(line: Segment, { at, size: [width, height] }: Box): boolean {
  const [[x1], [x2]] = line;
  if (Math.min(x1, x2) > at[0] + width / 2 || Math.max(x1, x2) < at[0] - width / 2) return false;
  return [height, -height].some(
    (dy) => findCrossing(line, [move(at, [width, dy], -0.5), move(at, [width, dy], 0.5)]) !== null,
  );
}

/** Returns the place of each label, or null if it is left out. Earlier labels choose first. */
export function placeLabels<Place extends Box>(
  labels: readonly Label<Place>[],
  { bounds, boxes = [], lines = [] }: Obstacles,
): (Place | null)[] {
  const toCost = (area: number) => (area > 0.01 ? COSTS.cover + area : 0);
  const getCoverCost = (place: Box, others: readonly (Box | null)[]) =>
    toCost(others.reduce((sum, other) => sum + (other ? getOverlap(place, other) : 0), 0));
  const fixedCosts = labels.map(({ places }) =>
    places.map(
      (place, rank) =>
        COSTS.rank * rank +
        COSTS.line * lines.filter((line) => crosses(line, place)).length +
        getCoverCost(place, boxes) +
        toCost(bounds ? place.size[0] * place.size[1] - getOverlap(place, bounds) : 0),
    ),
  );
  const chosen: (Place | null)[] = labels.map(() => null);
  for (let round = 0; round < ROUNDS; round++)
    labels.forEach(({ places, omitOn }, i) => {
      if (omitOn && round > 0) return;
      chosen[i] = null;
      const costs = places.map((place, k) => (fixedCosts[i]?.[k] ?? 0) + getCoverCost(place, chosen));
      const least = Math.min(...costs);
      if (!omitOn || least < (omitOn === 'line' ? COSTS.line : COSTS.cover))
        chosen[i] = places[costs.indexOf(least)] ?? null;
    });
  return chosen;
}

/**
 * Returns the centre of a single label, which may graze an obstacle.
 * @param candidates In order of preference. Each is first moved inside `bounds`.
 */
export function placeLabel(
  candidates: readonly Point[],
  size: Point,
  boxes: readonly Box[],
  bounds: Point,
  lines: readonly Segment[] = [],
): Point {
  const places = candidates.map((at) => ({
    ...moveInside({ at, size }, bounds),
    size: move(size, [-2, -2]),
  }));
  return placeLabels([{ places }], { boxes, lines })[0]?.at ?? [0, 0];
}
