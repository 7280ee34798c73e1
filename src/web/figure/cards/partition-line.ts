/** Finds the crack that separates the two sides of a partition. */

import type { NodeId } from '#/engine/sim';
import { type Box, getCenter, getCorners, type Point } from './geometry';
import type { StageLayout } from './stage-layout';

/** The directions across the crack to try, in degrees. A vertical crack comes first. */
const ANGLES = [0, 90, ...[10, 20, 30, 40, 50, 60, 70, 80].flatMap((angle) => [angle, -angle])];
const MIN_GAP = 8;
const MAX_AMPLITUDE = 6;
const SEGMENT_LENGTH = 52;

export interface PartitionLine {
  /** A zigzag that reaches beyond the stage at both ends. */
  readonly crack: readonly Point[];
  /** A polygon that covers the cut-off side. */
  readonly side: readonly Point[];
}

/** Returns null if no straight line separates the cards of `side` from the others. */
export function findPartitionLine(layout: StageLayout, side: readonly NodeId[]): PartitionLine | null {
  const getBoxes = (isInside: boolean): Box[] =>
    [...layout.nodes].flatMap(([id, box]) => (side.includes(id) === isInside ? box : []));
  const [inside, outside] = [getBoxes(true), getBoxes(false)];
  if (inside.length === 0 || outside.length === 0) return null;
  const center = getCenter({ x: 0, y: 0, width: layout.width, height: layout.height });
  const reach = Math.hypot(layout.width, layout.height);

  for (const degrees of ANGLES.flatMap((angle) => [angle, angle + 180])) {
    const [cos, sin] = [Math.cos((degrees * Math.PI) / 180), Math.sin((degrees * Math.PI) / 180)];
    const project = (boxes: readonly Box[]) =>
      boxes.flatMap(getCorners).map(({ x, y }) => (x - center.x) * cos + (y - center.y) * sin);
    const edge = Math.min(...project(inside));
    const gap = edge - Math.max(...project(outside));
    if (gap < MIN_GAP) continue;
    // Near the cut-off side, where it leaves room for the messages that can't cross.
    const offset = edge - Math.min(gap / 2, 44);
    const amplitude = Math.min(MAX_AMPLITUDE, gap / 2 - 3);
    const toPoint = (across: number, along: number) => ({
      x: center.x + across * cos - along * sin,
      y: center.y + across * sin + along * cos,
    });
    const crack = Array.from({ length: Math.ceil(reach / SEGMENT_LENGTH) + 2 }, (_, i) =>
      toPoint(offset + (i % 2 ? amplitude : -amplitude), i * SEGMENT_LENGTH - reach / 2),
    );
    return { crack, side: [...crack, toPoint(reach, reach), toPoint(reach, -reach)] };
  }
  return null;
}
