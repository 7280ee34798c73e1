/** Places a design's users, services and other parts in three bands. The stage has one width, and grows in height. */

import type { NodePlace, Point } from '#/engine/contracts';
import { interpolate } from '#/web/drawing/geometry';

export const STAGE_WIDTH = 380;
const COLUMN_GAP = 7;
export const MAX_COLUMNS = 3;
/** A band with more nodes has two columns, and its links run between them. */
const AISLE_WIDTH = 22;
/** Both leave room for a failure's tag. */
const ROW_GAP = 26;
const BAND_GAP = 36;

export interface NodeRequest {
  readonly shape: NodePlace['shape'];
  /** Its share of a row. */
  readonly weight: number;
  readonly maxWidth: number;
  readonly getHeight: (width: number) => number;
}

export interface StagePlace extends NodePlace {
  readonly band: { readonly top: number; readonly bottom: number };
}

const sumWeights = (nodes: readonly NodeRequest[]) => nodes.reduce((sum, { weight }) => sum + weight, 0);

function placeColumn(nodes: readonly NodeRequest[], node: NodeRequest, index: number) {
  if (nodes.length > MAX_COLUMNS) {
    const width = (STAGE_WIDTH - AISLE_WIDTH - COLUMN_GAP) / 2;
    const side = index % 2 === 0 ? -1 : 1;
    return { node, width, x: (STAGE_WIDTH + side * (AISLE_WIDTH + width)) / 2 };
  }
  const unit = STAGE_WIDTH / sumWeights(nodes);
  return {
    node,
    width: Math.min(node.maxWidth, unit * node.weight - COLUMN_GAP),
    x: unit * (sumWeights(nodes.slice(0, index)) + node.weight / 2),
  };
}

function placeBand(nodes: readonly NodeRequest[], top: number): StagePlace[] {
  const columns = nodes.map((node, i) => placeColumn(nodes, node, i));
  const rowLength = nodes.length > MAX_COLUMNS ? 2 : MAX_COLUMNS;
  const places: NodePlace[] = [];
  let y = top;
  for (let start = 0; start < columns.length; start += rowLength) {
    const row = columns.slice(start, start + rowLength);
    const height = Math.max(...row.map(({ node, width }) => node.getHeight(width)));
    for (const { node, width, x } of row)
      places.push({ at: [x, y + height / 2], shape: node.shape, size: [width, height] });
    y += height + ROW_GAP;
  }
  return places.map((place) => ({ ...place, band: { top, bottom: y - ROW_GAP } }));
}

/** Stacks bands from `top` downwards. Returns the places of their nodes, in order. */
export function layOutStage(bands: readonly (readonly NodeRequest[])[], top: number) {
  const places: StagePlace[] = [];
  const firstTop = bands[0]?.length ? top : ROW_GAP;
  for (const nodes of bands) {
    const above = places.at(-1);
    places.push(...placeBand(nodes, above ? above.band.bottom + BAND_GAP : firstTop));
  }
  return { places, height: (places.at(-1)?.band.bottom ?? 0) + 2 };
}

/** Returns the way from a node to the edge of its band that faces another node. */
function leaveBand(
  { at: [x, y], size: [width, height], shape, band }: StagePlace,
  other: StagePlace,
): Point[] {
  const edge = other.at[1] > y ? band.bottom : band.top;
  const shift = shape === 'none' ? 0 : (Math.sign(Math.round(other.at[0] - x)) * width) / 6;
  if (Math.abs(edge - y) <= height / 2) return [[x + shift, edge]];
  const aisle = STAGE_WIDTH / 2;
  return [
    [x + (Math.sign(aisle - x) * width) / 2, y],
    [aisle, y],
    [aisle, edge],
  ];
}

export interface StageLink {
  readonly route: readonly Point[];
  /** The point of the route that lies between the two bands. */
  readonly middle: Point;
}

/** Returns the link between nodes of neighbouring bands. It crosses no node. */
export function getLink(from: StagePlace, to: StagePlace): StageLink {
  const start = leaveBand(from, to);
  const end = leaveBand(to, from).reverse();
  const middle = interpolate([start.at(-1) as Point, end[0] as Point], 0.5);
  return { route: [...start, middle, ...end], middle };
}
