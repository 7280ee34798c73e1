/** Queues the piles of waiting messages on their wires, each with its label beside it. */

import { cross, groups, range, sum } from 'd3-array';
import { getOrdinal, getToken } from '#/course/puzzles/describe-play';
import type { WaitingMessage } from '#/course/puzzles/manual-network';
import type { Play } from '#/course/puzzles/play';
import type { Point, Token } from '#/engine/contracts';
import {
  getDistance,
  getDistanceToSegment,
  getNormal,
  move,
  type Segment,
  subtract,
} from '#/web/drawing/geometry';
import { type Box, getBoxGap, getOverlap, grow, moveInside, sumOverlaps } from '#/web/drawing/place-labels';
import { group, type Shape } from '#/web/drawing/shapes';
import { listSceneBoxes, listTextBoxes } from '#/web/stage/marks/mark-boxes';
import { listStrokeBoxes, listWireBoxes, placeTags } from '#/web/stage/marks/place-tags';
import { findRoute, type Route, type StageModel } from '#/web/stage/model/stage-model';
import {
  drawLostMessage,
  drawMessage,
  getLabelOffset,
  type MessageDrawing,
} from '#/web/stage/motion/draw-message';
import { placeNodeActions } from './node-actions';

/** The smallest touch target, in CSS pixels. */
const TARGET_PX = 44;
/** The diameter of the ring around a pile, in stage units. */
export const RING_SIZE = 34;
const PILE_SIZE: Point = [RING_SIZE, RING_SIZE];
/** A larger prop doesn't fit into the ring. */
const MAX_PROP_SIZE = 26;
/** Shares of the way from the sender. */
const PROGRESSES = range(2, 19).map((i) => i / 20);
/** Distances to the right of the wire. A ring leaves its wire only in a scene that has no room on it. */
const LANES = [0, 12, -12, 36, -36, 60, -60];
const LABEL_SIDES: readonly Point[] = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
  [0.7, 0.7],
  [-0.7, 0.7],
  [0.7, -0.7],
  [-0.7, -0.7],
];
/** Per unit of area or length, or once. A pile stays where it was unless that hides something. */
const COSTS = {
  cover: 4,
  target: 0.05,
  wire: 0.15,
  lane: 3,
  offWire: 700,
  progress: 120,
  /** A label that is nearer to one of the scene's texts than to its ring. */
  stray: 300,
  moving: 30,
  side: 1,
};
/** Keeps a label nearer to its ring than to anything else. */
const LABEL_MARGIN = 2;
const ROUNDS = 3;

export interface Pile extends Box {
  /** Equal messages, oldest first. */
  readonly messages: readonly [WaitingMessage, ...WaitingMessage[]];
  readonly token: Token;
  readonly isLost: boolean;
  readonly drawing: MessageDrawing;
  /** Null for a prop that needs no words. */
  readonly label: Box | null;
  /** From the sender to the receiver. */
  readonly way: Segment;
  /** The size of its button, which may exceed that of its drawing. */
  readonly targetSize: Point;
}

const isOffWire = (at: Point, wire: Segment) => getDistanceToSegment(at, wire) > RING_SIZE / 2;

/** Returns a pile's possible places, cheapest first, each with what it costs apart from other piles. */
function listPlaces(
  model: StageModel,
  route: Route,
  label: Point | undefined,
  preferred: { readonly progress: number; readonly at: Point | undefined },
  obstacles: readonly Box[],
  margin: number,
) {
  const { segment } = route.link;
  const wires = model.links.flatMap((link) =>
    link.isQuiet && link !== route.link ? [] : listWireBoxes(link, [8, 8]),
  );
  const labelObstacles = [...obstacles, ...listStrokeBoxes(model)];
  const texts = listTextBoxes(model.marks);
  const normal = getNormal([route.getPoint(0, 0), route.getPoint(1, 0)]);
  const sides = [normal, move([0, 0], normal, -1), ...LABEL_SIDES];
  return cross(LANES, PROGRESSES)
    .flatMap(([lane, progress]) => {
      const ring = moveInside({ at: route.getPoint(progress, lane), size: PILE_SIZE }, model.size);
      const cost =
        COSTS.progress * Math.abs(progress - preferred.progress) +
        COSTS.lane * Math.abs(lane) +
        (isOffWire(ring.at, segment) ? COSTS.offWire : 0) +
        COSTS.cover * sumOverlaps(ring, obstacles) +
        (preferred.at ? COSTS.moving * Math.min(1, getDistance(ring.at, preferred.at) / 40) : 0);
      if (!label) return [{ boxes: [ring], cost }];
      // Most of the stage is out of a label's reach, and this search runs for each move.
      const reach = grow({ at: ring.at, size: move(PILE_SIZE, label, 2) }, 8);
      const isNear = (box: Box) => getOverlap(reach, box) > 0;
      const [nearObstacles, nearWires] = [labelObstacles.filter(isNear), wires.filter(isNear)];
      return sides.map((side, rank) => {
        const box = moveInside(
          { at: move(ring.at, getLabelOffset(PILE_SIZE, label, side)), size: label },
          model.size,
        );
        const covered = sumOverlaps(grow(box, margin), nearObstacles) + getOverlap(box, ring);
        const ownGap = getBoxGap(box, ring) - LABEL_MARGIN;
        const isStray = ownGap > 0 && texts.some((text) => getBoxGap(box, text) < ownGap);
        return {
          boxes: [ring, box],
          cost:
            cost +
            (isStray ? COSTS.stray : 0) +
            COSTS.side * rank +
            COSTS.cover * covered +
            COSTS.wire * sumOverlaps(box, nearWires),
        };
      });
    })
    .sort((a, b) => a.cost - b.cost);
}

type Place = ReturnType<typeof listPlaces>[number];

/** Returns the share of its wire at which a pile queues: behind older ones, and before oncoming ones. */
function getQueueProgress({ sent }: WaitingMessage, all: readonly WaitingMessage[]): number {
  const own = all.filter((other) => other.sent.from === sent.from && other.sent.to === sent.to);
  const oncoming = all.filter((other) => other.sent.from === sent.to && other.sent.to === sent.from);
  const behind = own.filter((other) => other.sent.id > sent.id).length;
  return (behind + 0.8) / (own.length + oncoming.length + 0.8);
}

/**
 * Returns the piles of a play, oldest first, in stage units.
 * @param scale CSS pixels per stage unit.
 * @param previous The piles before the last move.
 * @param lost Lost messages that need a place too.
 */
export function placePiles(
  play: Play,
  model: StageModel,
  scale: number,
  previous: readonly Pile[] = [],
  lost: readonly WaitingMessage[] = [],
): Pile[] {
  const obstacles = [
    ...listSceneBoxes(model),
    ...placeTags(model),
    ...placeNodeActions(play, model.layout).map(({ tag }) => tag),
  ];
  const targetSize = move([0, 0], [1, 1], Math.max(RING_SIZE + 4, TARGET_PX / scale));
  const shown = [play.position.waiting, lost]
    .flatMap((messages) => groups(messages, ({ content }) => content))
    .flatMap(([, [first, ...rest]]) => {
      const look = first && getToken(play, first.sent);
      const route = first && findRoute(model, first.sent);
      return first && look && route ? { first, rest, look, route } : [];
    });
  function toItem({ first, rest, look, route }: (typeof shown)[number], margin: number) {
    const token =
      look.glyph && !look.text ? { ...look, size: Math.min(look.size ?? Infinity, MAX_PROP_SIZE) } : look;
    const isLost = lost.includes(first);
    // The ordinal tells it from a different pile that looks the same.
    const note = [getOrdinal(play, first), rest.length > 0 && `×${rest.length + 1}`]
      .filter(Boolean)
      .join(' ');
    const drawing = isLost ? drawLostMessage(token) : drawMessage(token, note);
    const way: Segment = [route.getPoint(0, 0), route.getPoint(1, 0)];
    const preferred = {
      progress: getQueueProgress(
        first,
        shown.map((other) => other.first),
      ),
      at: previous.find((other) => other.messages[0].content === first.content)?.at,
    };
    return {
      pile: { messages: [first, ...rest] as const, token, isLost, drawing, way, targetSize },
      places: listPlaces(model, route, drawing.label?.size, preferred, obstacles, margin),
    };
  }
  type Item = ReturnType<typeof toItem>;

  /** Lets the piles choose in turn. Later rounds let each make way for those after it. */
  function arrange(order: readonly Item[], margin: number) {
    const chosen = new Map<Item, Place>();
    for (let round = 0; round < ROUNDS; round++) {
      for (const item of order) {
        chosen.delete(item);
        const others = [...chosen.values()];
        // The margin keeps a label from being read as part of its neighbour.
        const taken = others.flatMap(({ boxes }) =>
          boxes.map(({ at, size }) => ({ at, size: move(size, [8, 2 + margin]) })),
        );
        const targets = others.map(({ boxes: [ring] }) => ({ at: (ring as Box).at, size: targetSize }));
        let best: Place = { boxes: [], cost: Infinity };
        for (const { boxes, cost: ownCost } of item.places) {
          if (ownCost >= best.cost) break;
          const cost =
            ownCost +
            COSTS.cover * sum(boxes, (box) => sumOverlaps(box, taken)) +
            COSTS.target * sumOverlaps({ at: (boxes[0] as Box).at, size: targetSize }, targets);
          if (cost < best.cost) best = { boxes, cost };
        }
        chosen.set(item, best);
      }
    }
    return { chosen, cost: sum(chosen.values(), ({ cost }) => cost) };
  }

  function placeAll(margin: number): Pile[] {
    const items = shown.map((message) => toItem(message, margin));
    const [oldestFirst, newestFirst] = [arrange(items, margin), arrange(items.toReversed(), margin)];
    const { chosen } = newestFirst.cost < oldestFirst.cost ? newestFirst : oldestFirst;
    return items.map((item) => {
      const [ring, label = null] = (chosen.get(item) as Place).boxes;
      return { ...item.pile, ...(ring as Box), label };
    });
  }

  // Labels that stand close mislead less than a ring that has left its wire.
  const piles = placeAll(LABEL_MARGIN);
  return piles.some(({ at, way }) => isOffWire(at, way)) ? placeAll(0) : piles;
}

/** Returns the room that piles and their labels take. */
export const listPileBoxes = (piles: readonly Pile[]): readonly Box[] =>
  piles.flatMap((pile) => (pile.label ? [pile, pile.label] : [pile]));

/** Draws a pile's message and label around the origin. */
export const drawPileContent = ({ at, drawing, label }: Pile): readonly Shape[] => [
  ...drawing.body.shapes,
  ...(label && drawing.label ? [group(subtract(label.at, at), drawing.label.shapes)] : []),
];
