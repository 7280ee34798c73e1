/** Finds a line from one card to another that passes behind no third card. */

import {
  type Box,
  clipSegment,
  getCenter,
  getCorners,
  getDistance,
  getSegments,
  inflate,
  interpolate,
  minBy,
  type Point,
  type Size,
} from './geometry';

/** How far a horizontal or vertical line stays from the corners of its cards. */
const CORNER_MARGIN = 12;
/** The distance at which a detour passes a card. */
const CLEARANCE = 5;

/** Returns the middle of the range that two intervals share, or null if it is too short for a link. */
function findSharedMiddle(startA: number, sizeA: number, startB: number, sizeB: number): number | null {
  const [from, to] = [Math.max(startA, startB), Math.min(startA + sizeA, startB + sizeB)];
  return to - from >= 2 * CORNER_MARGIN ? (from + to) / 2 : null;
}

/** Cuts off the parts of a polyline that are inside the cards at its ends. */
function trim(points: readonly Point[], a: Box, b: Box): readonly Point[] {
  const trimStart = ([first, second, ...rest]: readonly Point[], box: Box): Point[] =>
    first && second
      ? [interpolate(first, second, clipSegment(first, second, box)?.[1] ?? 0), second, ...rest]
      : [];
  return trimStart(trimStart(points, a).reverse(), b).reverse();
}

/** Dijkstra's algorithm over the corners of the obstacles. */
function findDetour(
  start: Point,
  end: Point,
  corners: readonly Point[],
  isFree: (points: readonly Point[]) => boolean,
): readonly Point[] | null {
  const open = [start, end, ...corners].map((point) => ({
    point,
    cost: point === start ? 0 : Number.POSITIVE_INFINITY,
    path: [start],
  }));
  for (let next = minBy(open, ({ cost }) => cost); next; next = minBy(open, ({ cost }) => cost)) {
    if (next.point === end) return next.path;
    open.splice(open.indexOf(next), 1);
    for (const other of open) {
      const cost = next.cost + getDistance(next.point, other.point);
      if (cost < other.cost && isFree([next.point, other.point]))
        Object.assign(other, { cost, path: [...next.path, other.point] });
    }
  }
  return null;
}

/**
 * Returns a polyline from the edge of `a` to the edge of `b`. It prefers a horizontal or vertical line, then a
 * diagonal, then one right angle, then the shortest detour.
 */
export function routeLink(a: Box, b: Box, obstacles: readonly Box[], area: Size): readonly Point[] {
  const [start, end] = [getCenter(a), getCenter(b)];
  const blocked = obstacles.map((box) => inflate(box, CLEARANCE - 2));
  const isFree = (points: readonly Point[]) =>
    getSegments(points).every(([from, to]) => blocked.every((box) => !clipSegment(from, to, box)));
  const y = findSharedMiddle(a.y, a.height, b.y, b.height);
  const x = findSharedMiddle(a.x, a.width, b.x, b.width);
  const isOutside = (point: Point) => [a, b].every((box) => !clipSegment(point, point, inflate(box, 4)));
  const elbows = [
    { x: start.x, y: end.y },
    { x: end.x, y: start.y },
  ].filter(isOutside);
  const candidates = [
    ...(y === null ? [] : [[start, end].map((point) => ({ ...point, y }))]),
    ...(x === null ? [] : [[start, end].map((point) => ({ ...point, x }))]),
    [start, end],
    ...elbows.map((elbow) => [start, elbow, end]),
  ];
  const corners = obstacles
    .flatMap((box) => getCorners(inflate(box, CLEARANCE)))
    .filter((point) => point.x > 0 && point.y > 0 && point.x < area.width && point.y < area.height)
    .filter(isOutside);
  return trim(candidates.find(isFree) ?? findDetour(start, end, corners, isFree) ?? [start, end], a, b);
}
