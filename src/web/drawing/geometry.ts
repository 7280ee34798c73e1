/** Plane geometry. The y axis points down. */

import type { Point } from '#/engine/contracts';

export type Segment = readonly [Point, Point];

export const clamp = (value: number, min = 0, max = 1): number => Math.min(max, Math.max(min, value));
export const subtract = (a: Point, b: Point): Point => [a[0] - b[0], a[1] - b[1]];
export const dot = (a: Point, b: Point): number => a[0] * b[0] + a[1] * b[1];
export const getDistance = (a: Point, b: Point): number => Math.hypot(a[0] - b[0], a[1] - b[1]);

/** Moves a point by a multiple of a vector. */
export const move = (point: Point, by: Point, times = 1): Point => [
  point[0] + by[0] * times,
  point[1] + by[1] * times,
];

export const interpolate = ([a, b]: Segment, t: number): Point => move(a, subtract(b, a), t);

/** Returns the unit vector along a segment. */
export const getDirection = ([a, b]: Segment): Point =>
  move([0, 0], subtract(b, a), 1 / (getDistance(a, b) || 1));

/** Returns the unit vector that points to the right of a segment's direction. */
export function getNormal(segment: Segment): Point {
  const [x, y] = getDirection(segment);
  return [-y, x];
}

/** Returns half of a box's extent in a direction. */
export const getHalfExtent = ([width, height]: Point, [x, y]: Point): number =>
  (Math.abs(x) * width + Math.abs(y) * height) / 2;

/** Returns a point of the parabola whose middle lies `bend` to the right of the segment. */
export const getCurvePoint = (segment: Segment, bend: number, t: number): Point =>
  move(interpolate(segment, t), getNormal(segment), 4 * bend * t * (1 - t));

/** Returns how far along `segment` it crosses `other`, from 0 to 1, or null if they don't cross. */
export function findCrossing(segment: Segment, other: Segment): number | null {
  const getSide = (point: Point, line: Segment) => dot(subtract(point, line[0]), getNormal(line));
  const [start, end] = [getSide(segment[0], other), getSide(segment[1], other)];
  const isCrossing = start < 0 !== end < 0 && getSide(other[0], segment) * getSide(other[1], segment) < 0;
  return isCrossing ? start / (start - end) : null;
}

export function getDistanceToSegment(point: Point, segment: Segment): number {
  const along = dot(subtract(point, segment[0]), getDirection(segment)) / (getDistance(...segment) || 1);
  return getDistance(point, interpolate(segment, clamp(along)));
}
