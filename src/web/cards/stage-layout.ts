/** Places a design's users, services and other parts in three rows. */

import type { NodePlace, Point } from '#/engine/contracts';
import { listParts } from '#/engine/designs/compile-flow';
import type { Program } from '#/engine/designs/program';
import type { Segment } from '#/web/drawing/geometry';

export const STAGE_SIZE: Point = [380, 356];
const GAP = 7;

export interface StageLayout {
  readonly users: readonly NodePlace[];
  readonly parts: ReadonlyMap<string, NodePlace>;
}

function placeInRow(index: number, count: number, y: number, [maxWidth, height]: Point): NodePlace {
  const columnWidth = STAGE_SIZE[0] / count;
  return {
    at: [(index + 0.5) * columnWidth, y],
    shape: 'box',
    size: [Math.min(maxWidth, columnWidth - GAP), height],
  };
}

/** @param program Only the parts that its cards use are placed. */
export function layOutStage({ design, users, steps, flows }: Program): StageLayout {
  const services = listParts(design, 'service');
  const others = listParts(design, 'database', 'cache', 'queue', 'outside').filter(
    (name) => steps.some(({ part }) => part === name) || flows.some(({ on }) => on === name),
  );
  const parts = new Map(services.map((name, i) => [name, placeInRow(i, services.length, 160, [230, 58])]));
  for (const [i, name] of others.entries()) {
    const shape = design.parts[name] === 'database' ? 'database' : 'box';
    parts.set(name, { ...placeInRow(i, others.length, 296, [340, 116]), shape });
  }
  // A lone user stands above the service that they ask.
  const asked = services.indexOf(flows.find(({ name }) => name === users[0]?.asks)?.service ?? '');
  const placeUser = (i: number) =>
    users.length === 1
      ? placeInRow(asked, services.length, 40, [60, 80])
      : placeInRow(i, users.length, 40, [60, 80]);
  return { users: users.map((_, i) => placeUser(i)), parts };
}

/** Returns the link between two nodes of different rows. */
export function getLink(from: NodePlace, to: NodePlace): Segment {
  const getEnd = ({ at: [x, y], size: [width, height] }: NodePlace, { at: other }: NodePlace): Point => [
    x + (Math.sign(other[0] - x) * width) / 6,
    y + (Math.sign(other[1] - y) * height) / 2,
  ];
  return [getEnd(from, to), getEnd(to, from)];
}
