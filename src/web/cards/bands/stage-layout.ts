/** Places users or parts in a band, which has one width and grows in height. */

import type { NodePlace, Point } from '#/engine/contracts';

export const STAGE_WIDTH = 380;
export const MAX_COLUMNS = 3;
/** Between a band's nodes and the cards. */
export const WIRE_LENGTH = 14;
const GAP = 7;
/** A band with more nodes has two columns, and its wires run between them. */
const AISLE_WIDTH = 22;

export interface NodeRequest {
  readonly shape: NodePlace['shape'];
  /** Its share of a row. */
  readonly weight: number;
  readonly maxWidth: number;
  readonly getHeight: (width: number) => number;
}

const sumWeights = (nodes: readonly NodeRequest[]) => nodes.reduce((sum, { weight }) => sum + weight, 0);

function placeColumn(nodes: readonly NodeRequest[], node: NodeRequest, index: number) {
  if (nodes.length > MAX_COLUMNS) {
    const width = (STAGE_WIDTH - AISLE_WIDTH - GAP) / 2;
    const side = index % 2 === 0 ? -1 : 1;
    return { node, width, x: (STAGE_WIDTH + side * (AISLE_WIDTH + width)) / 2 };
  }
  const unit = STAGE_WIDTH / sumWeights(nodes);
  return {
    node,
    width: Math.min(node.maxWidth, unit * node.weight - GAP),
    x: unit * (sumWeights(nodes.slice(0, index)) + node.weight / 2),
  };
}

/** Returns the places of nodes in rows from `top` downwards, in order. */
export function placeBand(nodes: readonly NodeRequest[], top: number): NodePlace[] {
  const columns = nodes.map((node, i) => placeColumn(nodes, node, i));
  const rowLength = nodes.length > MAX_COLUMNS ? 2 : MAX_COLUMNS;
  const places: NodePlace[] = [];
  let y = top;
  for (let start = 0; start < columns.length; start += rowLength) {
    const row = columns.slice(start, start + rowLength);
    const height = Math.max(...row.map(({ node, width }) => node.getHeight(width)));
    for (const { node, width, x } of row)
      places.push({ at: [x, y + height / 2], shape: node.shape, size: [width, height] });
    y += height + GAP;
  }
  return places;
}

export const getBottom = (places: readonly NodePlace[]): number =>
  Math.max(0, ...places.map(({ at, size }) => at[1] + size[1] / 2));

/** Returns the way from the edge of a band that faces the cards to one of its nodes. It crosses no other node. */
export function getWire({ at: [x, y], size: [width, height] }: NodePlace, edge: number): Point[] {
  const near = y + (Math.sign(edge - y) * height) / 2;
  const aisle = STAGE_WIDTH / 2;
  return Math.abs(edge - near) < 2 * WIRE_LENGTH
    ? [
        [x, edge],
        [x, near],
      ]
    : [
        [aisle, edge],
        [aisle, y],
        [x + (Math.sign(aisle - x) * width) / 2, y],
      ];
}
