/** Places the cards and links of a scenario in a box, at the largest density that fits. */

import type { Panel } from '#/engine/contracts';
import type { Cards } from '#/engine/scenario/cards';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { NodeId } from '#/engine/sim';
import { DENSITIES, type Density, isCompleteWhenCompact, layOutCard } from './card-layout';
import {
  type Box,
  centerBox,
  clamp,
  getDistance,
  getLength,
  getOverlapArea,
  getPointAt,
  inflate,
  minBy,
  moveInside,
  type Point,
  type Size,
  sumOverlaps,
} from './geometry';
import { routeLink } from './route-link';

/** The stage's size in the smallest windows of each kind. Every lesson fits these without shrinking. */
export const STAGE_SIZES = {
  desktop: { width: 758, height: 328 },
  low: { width: 838, height: 236 },
  phone: { width: 390, height: 340 },
} as const;

const NARROW_WIDTH = 600;
const PORTRAIT_WIDTH = 700;
const CHIP_ROW_HEIGHT = 44;
/** A lower stage needs all its room for the cards. One that a challenge's settings squeeze is higher. */
const MIN_HEIGHT_WITH_CHIP_ROW = 260;
const MIN_CARD_GAP = 6;
/** Smaller cards are preferred to links that are shorter than this. */
const MIN_LINK_LENGTH = 16;
/** A drawing with few cards is enlarged up to this factor, as long as its links stay this long. */
const SPARSE_SCALE = 1.2;
const SPARSE_LINK_LENGTH = 150;
const SHRINK_STEP = 0.94;
const MIN_SCALE = 0.25;

export interface LinkLayout {
  /** Such as "A~B". */
  readonly key: string;
  readonly a: NodeId;
  readonly b: NodeId;
  /** From `a` to `b`. */
  readonly points: readonly Point[];
  readonly length: number;
  /** The place for the link's button and tag. */
  readonly handle: Point;
}

/** Coordinates are in a box of this size, which is drawn at `scale`. */
export interface StageLayout extends Size {
  readonly scale: number;
  readonly density: Density;
  /** The strip that is kept free for the fault chips on a phone. */
  readonly chipRow: Box | null;
  /** The card of every node. A node with a `host` has its host's. */
  readonly nodes: ReadonlyMap<NodeId, Box>;
  readonly groundTruth: Box | null;
  /** Every card once, and the ground truth panel. */
  readonly boxes: readonly Box[];
  /** Omits the links inside a card. */
  readonly links: readonly LinkLayout[];
}

type Position = Point & { readonly portrait?: Point | undefined };

/** Stretches positions so that the outermost cards touch the edges. */
function stretch(points: readonly Point[]): readonly Point[] {
  const rescale = (value: number, all: readonly number[]) => {
    const [min, max] = [Math.min(...all), Math.max(...all)];
    return max > min ? (100 * (value - min)) / (max - min) : value;
  };
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  return points.map(({ x, y }) => ({ x: rescale(x, xs), y: rescale(y, ys) }));
}

/** Positions are percentages of the space that a card leaves free. */
function place(sizes: readonly Size[], positions: readonly Point[], area: Box): readonly Box[] {
  return sizes.map((size, i) => ({
    ...size,
    x: Math.round(area.x + (clamp(positions[i]?.x ?? 0, 0, 100) / 100) * (area.width - size.width)),
    y: Math.round(area.y + (clamp(positions[i]?.y ?? 0, 0, 100) / 100) * (area.height - size.height)),
  }));
}

const fits = (boxes: readonly Box[], area: Size): boolean =>
  boxes.every(
    (box, i) =>
      box.width <= area.width &&
      box.height <= area.height &&
      boxes.slice(0, i).every((other) => getOverlapArea(inflate(box, MIN_CARD_GAP), other) === 0),
  );

function placePanels(
  panels: readonly Panel[],
  positions: readonly Position[],
  size: Size,
  hasChips: boolean,
  hasRoomForLinks: (boxes: readonly Box[], minLength: number) => boolean,
) {
  const isNarrow = size.width < NARROW_WIDTH;
  const portraits = positions.map(({ x, y, portrait }) => portrait ?? { x: y, y: x });
  const orientations = size.width < PORTRAIT_WIDTH ? [portraits, positions] : [positions];
  const sizes = DENSITIES.map((density) =>
    panels.map((panel) => {
      const width = (isNarrow && panel.narrowWidth) || panel.width;
      return { width, height: layOutCard(panel, width, density).height };
    }),
  );
  const { desktop } = STAGE_SIZES;
  const relativeSize = Math.min(size.width / desktop.width, size.height / desktop.height);
  const usualScale = clamp(relativeSize / 1.3, 1, 1.5);
  const largestScale = isNarrow ? 1 : SPARSE_SCALE * usualScale;
  for (
    let scale = largestScale;
    ;
    scale = scale > 1 ? Math.max(1, scale * SHRINK_STEP) : scale * SHRINK_STEP
  ) {
    const [width, height] = [size.width / scale, size.height / scale];
    const [x, y] = [isNarrow ? 8 : 14, isNarrow || height < desktop.height ? 7 : 11];
    const top = isNarrow && hasChips && size.height >= MIN_HEIGHT_WITH_CHIP_ROW ? CHIP_ROW_HEIGHT / scale : y;
    const chipRow = top === y ? null : { x: 0, y: 0, width, height: top - 4 };
    const area = { x, y: top, width: width - 2 * x, height: height - top - y };
    // Enlarging the drawing is not worth leaving anything out.
    const fitting = DENSITIES.slice(0, scale > 1 ? 1 : undefined).flatMap((density, i) =>
      orientations
        .flatMap((given) => [given, stretch(given)])
        .map((points) => ({
          width,
          height,
          scale,
          density,
          chipRow,
          area,
          boxes: place(sizes[i] ?? [], points, area),
        }))
        .filter(({ boxes }) => fits(boxes, area) || scale < MIN_SCALE),
    );
    const minLength = scale > usualScale ? SPARSE_LINK_LENGTH : MIN_LINK_LENGTH;
    const roomy = fitting.find(
      ({ density, boxes }) => density !== 'minimal' && hasRoomForLinks(boxes, minLength),
    );
    const best = roomy ?? (scale > 1 ? undefined : fitting[0]);
    if (best) return best;
  }
}

/** A typical label of a message, with its distance from the cards. */
const LABEL_ROOM = { width: 90, height: 40 };

/** True if a label fits on the link between two cards: between their sides, or in the gap below one. */
const hasRoomForLabel = (a: Box, b: Box): boolean =>
  Math.max(a.x - b.x - b.width, b.x - a.x - a.width) >= LABEL_ROOM.width ||
  Math.max(a.y - b.y - b.height, b.y - a.y - a.height) >= LABEL_ROOM.height;

/** The indices of two linked cards. */
type Pair = readonly [number, number];

/** Returns the cards from one end to the other, or null unless the links join all of them in one line. */
function findChain(count: number, pairs: readonly Pair[]): readonly number[] | null {
  const neighbours = Array.from({ length: count }, (_, i) => [
    ...new Set(pairs.flatMap(([a, b]) => (a === i ? [b] : b === i ? [a] : []))),
  ]);
  const start = neighbours.findIndex(({ length }) => length === 1);
  if (start < 0 || neighbours.some(({ length }) => length > 2)) return null;
  const chain: number[] = [];
  let next: number | undefined = start;
  while (next !== undefined) {
    chain.push(next);
    next = neighbours[next]?.find((i) => !chain.includes(i));
  }
  return chain.length === count ? chain : null;
}

/** Stacks a chain as cards of the full width. Returns null if that leaves no room for labels between them. */
function stackChain(panels: readonly Panel[], chain: readonly number[], area: Box, density: Density) {
  const heights = panels.map((panel) => layOutCard(panel, area.width, density).height);
  const sumHeights = (indices: readonly number[]) => indices.reduce((sum, i) => sum + (heights[i] ?? 0), 0);
  const gap = (area.height - sumHeights(chain)) / (chain.length - 1);
  if (gap < LABEL_ROOM.height) return null;
  const boxes = heights.map((height, i): Box => {
    const above = chain.slice(0, chain.indexOf(i));
    return { ...area, y: Math.round(area.y + sumHeights(above) + above.length * gap), height };
  });
  return { density, boxes };
}

export const RESTART_SIZE = { width: 86, height: 26 };
/** In square pixels: a card's padding, which the button may cover. */
const RESTART_TOLERANCE = 3 * RESTART_SIZE.width;

/** Returns the place of a crashed card's Restart button: on its lower edge, or its upper one if that hides less. */
export function getRestartBox({ x, y, width, height }: Box, layout: StageLayout): Box {
  // The links of a stack run down its middle.
  const centerX = x + width / (width > 0.9 * layout.width ? 6 : 2);
  const [below, above] = [y + height + 8, y - 9].map((centerY) =>
    moveInside(centerBox({ x: centerX, y: centerY }, RESTART_SIZE), layout),
  ) as [Box, Box];
  const isAboveBetter =
    sumOverlaps(above, layout.boxes) < sumOverlaps(below, layout.boxes) - RESTART_TOLERANCE;
  return isAboveBetter ? above : below;
}

const HANDLE_SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8];
const HANDLE_SPACING = 34;

/** @param hasChips True if a narrow stage must leave room for the fault chips. */
export function layOutStage(scenario: Scenario, cards: Cards, size: Size, hasChips: boolean): StageLayout {
  const positions: Position[] = scenario.nodes.filter(({ host }) => host === undefined);
  const panels: Panel[] = [...cards.nodes];
  if (cards.groundTruth && scenario.groundTruthPanel) {
    panels.push(cards.groundTruth);
    positions.push(scenario.groundTruthPanel);
  }
  const getIndex = (id: NodeId) => {
    const host = scenario.nodes.find((node) => node.id === id)?.host;
    return cards.nodes.findIndex((card) => card.id === (host ?? id));
  };
  const pairs = scenario.links
    .map(({ between: [a, b] }): Pair => [getIndex(a), getIndex(b)])
    .filter(([a, b]) => a >= 0 && b >= 0 && a !== b);
  const testLinks = (boxes: readonly Box[], test: (a: Box, b: Box) => boolean) =>
    pairs.every(([a, b]) => test(boxes[a] as Box, boxes[b] as Box));
  const { area, ...positioned } = placePanels(panels, positions, size, hasChips, (boxes, minLength) =>
    testLinks(boxes, (a, b) => getOverlapArea(inflate(a, minLength), b) === 0),
  );
  const isCramped = size.width < NARROW_WIDTH && !testLinks(positioned.boxes, hasRoomForLabel);
  const chain = isCramped ? findChain(panels.length, pairs) : null;
  const stack =
    chain &&
    (stackChain(panels, chain, area, positioned.density) ??
      (panels.every(isCompleteWhenCompact) ? stackChain(panels, chain, area, 'compact') : null));
  const placed = { ...positioned, ...stack };
  const nodes = new Map(
    scenario.nodes.flatMap(({ id }) => {
      const box = placed.boxes[getIndex(id)];
      return box ? [[id, box] as const] : [];
    }),
  );

  const links: LinkLayout[] = [];
  for (const [a, b] of scenario.links.map(({ between }) => between)) {
    const [from, to] = [nodes.get(a), nodes.get(b)];
    if (!from || !to || from === to) continue;
    const obstacles = placed.boxes.filter((box) => box !== from && box !== to);
    const points = routeLink(from, to, obstacles, placed);
    const length = getLength(points);
    const getCrowding = (point: Point) =>
      links.reduce((sum, { handle }) => sum + Math.max(0, HANDLE_SPACING - getDistance(point, handle)), 0);
    const candidates = HANDLE_SHARES.map((share) => getPointAt(points, share * length));
    links.push({ key: `${a}~${b}`, a, b, points, length, handle: minBy(candidates, getCrowding) as Point });
  }
  return { ...placed, nodes, groundTruth: placed.boxes[cards.nodes.length] ?? null, links };
}
