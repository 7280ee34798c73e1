/** Places messages on their links. Those that would overlap are grouped, moved aside or reduced to dots. */

import type { Micros } from '#/engine/sim';
import { measureText } from './card-canvas';
import {
  type Box,
  centerBox,
  clamp,
  clipSegment,
  getCenter,
  getDistance,
  getPointAt,
  inflate,
  moveInside,
  type Point,
  sumOverlaps,
} from './geometry';
import type { LinkLayout, StageLayout } from './stage-layout';
import type { StageMessage } from './stage-messages';

const LABEL_HEIGHT = 22;
/** The padding, and the arrow or icon. */
const LABEL_EXTRA_WIDTH = 27;
const MAX_LABELS = 14;
const MAX_LABELS_PER_DIRECTION = 3;
const MAX_LOST_LABELS = 2;
/** In square pixels: about the padding at one edge of a card. */
const MAX_COVERED_CARD_AREA = 130;
/** The costs of a label's position are in pixels of distance from its message. */
const CROSSED_LABEL_COST = 60;
const WRONG_LINK_COST = 25;
/** The rounding error in the cost of a label that sits on its message. */
const NEGLIGIBLE_COST = 1e-6;

export interface PlacedMessage {
  /** For a group, the message that is furthest ahead. */
  readonly message: StageMessage;
  /** Its position on the link. */
  readonly point: Point;
  /** The unit vector in which it travels. */
  readonly direction: Point;
  /** Null if there is only room for a dot. */
  readonly label: (Box & { readonly text: string }) | null;
}

/** The messages of one kind and direction. Only these can be grouped. */
interface Route {
  readonly link: LinkLayout;
  /** The link's unit vector at its middle. */
  readonly along: Point;
  readonly messages: StageMessage[];
}

interface Group {
  readonly message: StageMessage;
  readonly progress: number;
  count: number;
  text: string;
}

const formatGroup = ({ count, text }: Group): string => (count > 1 ? `${count} × ${text}` : text);

const getLabelWidth = (text: string): number =>
  Math.ceil(measureText(text, { isBold: true })) + LABEL_EXTRA_WIDTH;

/** Returns how much of its link a label covers. */
const getExtent = (width: number, { along }: Route): number =>
  Math.min(width / Math.abs(along.x), LABEL_HEIGHT / Math.abs(along.y));

function getRoutes(messages: readonly StageMessage[], layout: StageLayout): readonly Route[] {
  const routes = new Map<string, Route>();
  for (const message of messages) {
    const { from, to, kindLabel, style, isRoutine } = message;
    const link = layout.links.find(({ a, b }) => (a === from && b === to) || (a === to && b === from));
    if (!link) continue;
    const key = `${from},${to},${kindLabel},${style},${isRoutine}`;
    if (!routes.has(key))
      routes.set(key, { link, along: getPointAt(link.points, link.length / 2).direction, messages: [] });
    routes.get(key)?.messages.push(message);
  }
  return [...routes.values()];
}

/** Merges the messages of a route that are too close to be labelled separately. */
function groupMessages(route: Route, now: Micros): readonly Group[] {
  const singles = route.messages.map((message): Group => {
    const { count, text } = message;
    return { message, count, text, progress: clamp(message.getProgress(now), 0, 1) };
  });
  if (singles.length === 1) return singles;
  const groups: Group[] = [];
  for (const next of singles.sort((a, b) => b.progress - a.progress)) {
    const last = groups.at(-1);
    // Two different texts are worth the space.
    const isWorthLabel = singles.length <= 2 && last?.text !== next.text;
    const isClose =
      last &&
      (last.progress - next.progress) * route.link.length <
        getExtent(getLabelWidth(formatGroup(last)), route) + 4;
    if (last && ((isClose && !isWorthLabel) || groups.length === MAX_LABELS_PER_DIRECTION)) {
      last.count += next.count;
      if (last.text !== next.text) last.text = next.message.kindLabel;
    } else groups.push(next);
  }
  return groups;
}

/** Rates get no labels on a shorter link. Its width still shows the traffic. */
const MIN_RATE_LINK_LENGTH = 52;

/**
 * Stacks the rates of each direction on one side of their link's middle. The places depend only on the order
 * of the rates, so the labels stay still while their numbers change.
 */
function placeRates(rates: readonly StageMessage[], layout: StageLayout, obstacles: readonly Box[]) {
  const placed: (PlacedMessage & { readonly label: Box })[] = [];
  const links = layout.links.filter(({ length }) => length >= MIN_RATE_LINK_LENGTH);
  for (const { a, b, points, length } of links) {
    const { direction: along, ...middle } = getPointAt(points, length / 2);
    const isUpright = Math.abs(along.y) > Math.abs(along.x);
    for (const side of [-1, 1]) {
      const [from, to] = side < 0 ? [a, b] : [b, a];
      const direction = { x: -side * along.x, y: -side * along.y };
      const stack = rates.filter((rate) => rate.from === from && rate.to === to);
      const pitch = LABEL_HEIGHT + 2;
      const tag = obstacles.find((box) => getDistance(getCenter(box), middle) < 2 * pitch);
      const tagOffset = tag && side * (getCenter(tag).y - middle.y) > 0 ? tag.height : 0;
      for (const [row, message] of stack.entries()) {
        const { text } = message;
        const width = getLabelWidth(text.replace(/\d/g, '0'));
        const center = isUpright
          ? { x: middle.x + side * (width / 2 + 12), y: middle.y + (row - (stack.length - 1) / 2) * pitch }
          : { x: middle.x, y: middle.y + side * (20 + tagOffset + row * pitch) };
        const box = moveInside(centerBox(center, { width, height: LABEL_HEIGHT }), layout);
        const isHiding =
          sumOverlaps(box, [...obstacles, ...placed.map(({ label }) => label)]) > 0 ||
          sumOverlaps(box, layout.boxes) > 0.1 * width * LABEL_HEIGHT;
        if (!isHiding) placed.push({ message, point: getCenter(box), direction, label: { ...box, text } });
      }
    }
  }
  return placed;
}

/** Steps to try across and along the link, in units of half a label. */
const SIDE_STEPS = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6];
const LENGTH_STEPS = [0, 1, -1];

const touchesLink = (box: Box, { points }: LinkLayout): boolean =>
  points.some((point, i) => i > 0 && clipSegment(points[i - 1] as Point, point, box));

/** What a label must keep clear of. */
interface Surroundings {
  readonly layout: StageLayout;
  readonly obstacles: readonly Box[];
  /** The cards and obstacles, which the line from a message to its label must not cross. */
  readonly walls: readonly Box[];
  /** The labels that have been placed so far. */
  readonly labels: Box[];
}

/**
 * Returns the cheapest free place for a label, or null. A place costs at least its distance from the message,
 * so most are rejected without looking at their surroundings.
 */
function findLabelBox(
  point: Point,
  direction: Point,
  width: number,
  route: Route,
  { layout, obstacles, walls, labels }: Surroundings,
): Box | null {
  const size = { width, height: LABEL_HEIGHT };
  const extent = getExtent(width, route);
  const sideStep = (Math.abs(direction.y) * width + Math.abs(direction.x) * LABEL_HEIGHT) / 2 + 1.5;
  let best: Box | null = null;
  let lowestCost = Number.POSITIVE_INFINITY;
  for (const side of SIDE_STEPS) {
    for (const ahead of LENGTH_STEPS) {
      const x = point.x + direction.y * side * sideStep + (direction.x * ahead * extent) / 2;
      const y = point.y - direction.x * side * sideStep + (direction.y * ahead * extent) / 2;
      const box = moveInside(centerBox({ x, y }, size), layout);
      const center = getCenter(box);
      let cost = getDistance(center, point);
      if (cost >= lowestCost || sumOverlaps(box, labels) > 0 || sumOverlaps(box, obstacles) > 0) continue;
      const coveredArea = sumOverlaps(box, layout.boxes);
      cost += coveredArea / 2;
      if (cost >= lowestCost || coveredArea > MAX_COVERED_CARD_AREA) continue;
      if (walls.some((wall) => clipSegment(point, center, wall) && !clipSegment(point, point, wall)))
        continue;
      if (labels.some((other) => clipSegment(point, center, other))) cost += CROSSED_LABEL_COST;
      if (!touchesLink(box, route.link) && layout.links.some((other) => touchesLink(box, other)))
        cost += WRONG_LINK_COST;
      if (cost >= lowestCost) continue;
      if (cost < NEGLIGIBLE_COST) return box;
      best = box;
      lowestCost = cost;
    }
  }
  return best;
}

/**
 * Returns a function that places the messages at a time. It runs on every frame, so all that doesn't depend on
 * the time is done here.
 * @param obstacles Other things that labels should not cover, such as the tags of links.
 */
export function createMessagePlacer(
  messages: readonly StageMessage[],
  layout: StageLayout,
  obstacles: readonly Box[],
): (now: Micros) => readonly PlacedMessage[] {
  if (messages.some(({ isRate }) => isRate)) return () => placeRates(messages, layout, obstacles);
  const routes = getRoutes(messages, layout);
  const walls = [...layout.boxes, ...obstacles].map((box) => inflate(box, -2));
  return (now) => {
    const placed: PlacedMessage[] = [];
    const labels: Box[] = [];
    const surroundings = { layout, obstacles, walls, labels };
    let lostLabelCount = 0;
    for (const route of routes) {
      const { link } = route;
      for (const group of groupMessages(route, now)) {
        const { message, progress } = group;
        const isForward = message.from === link.a;
        const isLost = message.style === 'lost';
        const hasLabel =
          !message.isRoutine && labels.length < MAX_LABELS && !(isLost && lostLabelCount === MAX_LOST_LABELS);
        const text = formatGroup(group);
        const width = hasLabel ? getLabelWidth(text) : 0;
        // A label stays clear of the cards at both ends, unless the link is too short for it.
        const extent = hasLabel ? getExtent(width, route) : 0;
        const inset = extent > 0 && extent + 8 <= link.length ? extent / 2 + 4 : Math.min(6, link.length / 2);
        const distance = inset + (isForward ? progress : 1 - progress) * (link.length - 2 * inset);
        const { x, y, direction: along } = getPointAt(link.points, distance);
        const point = { x, y };
        const direction = isForward ? along : { x: -along.x, y: -along.y };
        const box = hasLabel ? findLabelBox(point, direction, width, route, surroundings) : null;
        if (box) labels.push(box);
        if (box && isLost) lostLabelCount++;
        const label = box && { x: box.x, y: box.y, width, height: box.height, text };
        placed.push({ message, point, direction, label });
      }
    }
    return placed;
  };
}
