import type { Point } from '#/engine/contracts';
import { clamp } from './geometry';

export interface Box {
  /** The centre. */
  readonly at: Point;
  readonly size: Point;
}

/** An overlap below this area, in square units, doesn't move a label. */
const TOLERANCE = 12;

function getOverlap(a: Box, b: Box): number {
  const getLength = (axis: 0 | 1) =>
    clamp(
      (a.size[axis] + b.size[axis]) / 2 - Math.abs(a.at[axis] - b.at[axis]),
      0,
      Math.min(a.size[axis], b.size[axis]),
    );
  return getLength(0) * getLength(1);
}

/**
 * Returns the centre of a label: the first candidate that covers nothing, or else the one that covers least.
 * @param candidates In order of preference. Each is first moved inside `bounds`.
 */
export function placeLabel(
  candidates: readonly Point[],
  size: Point,
  obstacles: readonly Box[],
  bounds: Point,
): Point {
  let best = { at: [0, 0] as Point, overlap: Number.POSITIVE_INFINITY };
  for (const candidate of candidates) {
    const moveInside = (axis: 0 | 1) =>
      clamp(candidate[axis], size[axis] / 2 + 1, bounds[axis] - size[axis] / 2 - 1);
    const at: Point = [moveInside(0), moveInside(1)];
    const overlap = obstacles.reduce((sum, obstacle) => sum + getOverlap({ at, size }, obstacle), 0);
    if (overlap < best.overlap - TOLERANCE) best = { at, overlap };
  }
  return best.at;
}
