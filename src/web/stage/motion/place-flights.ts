/** Keeps messages on their wires and apart, and their labels off the scene. Lengths are in stage units. */

import { greatest, groups, least, pairs, range, sum } from 'd3-array';
import type { Point } from '#/engine/contracts';
import {
  clamp,
  getDirection,
  getDistance,
  getHalfExtent,
  getNormal,
  move,
  type Segment,
} from '#/web/drawing/geometry';
import { type Box, getOverlap, grow, moveInside, sumOverlaps } from '#/web/drawing/place-labels';
import type { Shape } from '#/web/drawing/shapes';
import type { Route } from '../model/stage-model';
import { getLabelOffset, type MessageDrawing } from './draw-message';

/** The places along a wire at which a label is tried. */
const SAMPLES = 16;
/** How far a message may be from the end of its label, which waits where it is free. */
const MAX_LABEL_LAG = 16;
/** A side of a wire has room for a label if that shows for this share of the flight. */
const MIN_LABELLED_SHARE = 0.6;
/** A message grows out of its sender from this scale, and shrinks into its receiver. A repeat stays at it. */
const MIN_SCALE = 0.6;
const QUEUE_GAP = 3;
/** Oncoming messages begin to make way at this distance. */
const PASSING_DISTANCE = 30;
/** A message that makes way begins to shrink at this distance from one on another wire. */
const SQUEEZE_DISTANCE = 10;
/** How far a message may stand from its place on the wire, if that is taken. Nearest first. */
export const SHIFTS = range(3, 40, 3).flatMap((shift) => [-shift, shift]);
/** The corners of a message are empty. */
const GRAZE = 3;

interface LabelSide {
  /** From the message to its label. */
  readonly offset: Point;
  /** The shares of the wire between which the label moves with its message. */
  readonly from: number;
  readonly to: number;
  /** Set if the scene leaves it no free stretch. */
  readonly isCrowded?: boolean;
}

/** How one kind of message travels one route. It is found once per event, and frames only follow it. */
export interface Track extends MessageDrawing {
  readonly route: Route;
  readonly length: number;
  /** Half of the message's extent along its wire, and across it. */
  readonly halfLength: number;
  readonly halfWidth: number;
  /** The distances from the sender between which its middle moves. */
  readonly start: number;
  readonly end: number;
  /** The sides of the wire that have room for its label, the better one first. */
  readonly sides: readonly LabelSide[];
  readonly surroundings: Surroundings;
}

export interface Surroundings {
  readonly size: Point;
  /** The scene's marks and bodies. */
  readonly obstacles: readonly Box[];
  /** Flags and buttons. A label is left out where it can't avoid them. */
  readonly tags: readonly Box[];
}

/** Returns the longest run of zeros, as its first and last index. */
function findFreeRange(costs: readonly number[]): readonly [number, number] | undefined {
  const runs = costs.flatMap((cost, first) => {
    if (cost > 0 || costs[first - 1] === 0) return [];
    const next = costs.findIndex((other, i) => i > first && other > 0);
    return [[first, (next < 0 ? costs.length : next) - 1] as const];
  });
  return greatest(runs, ([first, last]) => last - first);
}

const getLabelLag = (way: Segment, label: Point) =>
  (MAX_LABEL_LAG + getHalfExtent(label, getDirection(way))) / getDistance(...way);

function listLabelSides(
  route: Route,
  body: Point,
  label: Point,
  surroundings: Surroundings,
): readonly LabelSide[] {
  const { size, obstacles, tags } = surroundings;
  const way: Segment = [route.getPoint(0, 0), route.getPoint(1, 0)];
  const lag = getLabelLag(way, label);
  // Traffic keeps right, so that the labels of oncoming messages pass each other.
  const sides = [1, -1].map((sign) => {
    const offset = getLabelOffset(body, label, move([0, 0], getNormal(way), sign));
    const costs = range(SAMPLES + 1).map((i) => {
      const box = { at: move(route.getPoint(i / SAMPLES, 0), offset), size: label };
      return (
        sumOverlaps(box, obstacles) +
        sumOverlaps(box, tags) +
        label[1] * getDistance(box.at, moveInside(box, size).at)
      );
    });
    const [first, last] = findFreeRange(costs) ?? [Infinity, -Infinity];
    const [from, to] = [first / SAMPLES, last / SAMPLES];
    return { offset, from, to, cost: sum(costs), share: Math.min(1, to + lag) - Math.max(0, from - lag) };
  });
  const free = sides.filter(({ share }) => share >= MIN_LABELLED_SHARE);
  if (free.length > 0) return free;
  if (tags.length > 0) return listLabelSides(route, body, label, { ...surroundings, tags: [] });
  // A message without its label says nothing, so in a crowded scene the label shows wherever it can.
  return [{ ...(least(sides, ({ cost }) => cost) as LabelSide), from: 0.2, to: 0.8, isCrowded: true }];
}

/** @param margins The parts of the wire that are taken, at the sender and at the receiver. */
export function createTrack(
  route: Route,
  drawing: MessageDrawing,
  margins: readonly [number, number],
  surroundings: Surroundings,
): Track {
  const { segment } = route.link;
  const { body, label } = drawing;
  const length = getDistance(...segment);
  const halfLength = getHalfExtent(body.size, getDirection(segment));
  const start = Math.min(length / 3, margins[0] + MIN_SCALE * halfLength);
  return {
    ...drawing,
    route,
    length,
    halfLength,
    halfWidth: getHalfExtent(body.size, getNormal(segment)),
    start,
    end: length - Math.min(length / 3, margins[1] + MIN_SCALE * halfLength),
    sides: label ? listLabelSides(route, body.size, label.size, surroundings) : [],
    surroundings,
  };
}

export type PlacedLabel = Box & { readonly shapes: readonly Shape[] };

export interface Flight {
  readonly track: Track;
  /** From the sender, along the wire. */
  readonly distance: number;
  /** Which of the track's sides its label takes. */
  readonly side: number;
  /** Set if an equal message is ahead of it, as a resend has. It is small, and has no label. */
  readonly isRepeat: boolean;
  /** Set if it is held, lost or on its way to a crack. */
  readonly isStopping: boolean;
}

const getReach = ({ track, isRepeat }: Flight) => (isRepeat ? MIN_SCALE : 1) * track.halfLength;

/**
 * Spaces out the messages of one route, so that those which leave together form a train: its first leaves on time,
 * and its last arrives on time. The others are in their sender or their receiver meanwhile, and are left out.
 */
function queueFlights<T extends Flight>(flights: readonly T[]): T[] {
  const ordered = flights.toSorted((a, b) => b.distance - a.distance);
  const gaps = pairs(ordered, (ahead, behind) => getReach(ahead) + getReach(behind) + QUEUE_GAP);
  const heldBack = ordered.map(({ distance }) => distance);
  const pushedOn = [...heldBack];
  for (const [i, gap] of gaps.entries())
    heldBack[i + 1] = Math.min(Number(heldBack[i + 1]), Number(heldBack[i]) - gap);
  for (const [i, gap] of [...gaps.entries()].reverse())
    pushedOn[i] = Math.max(Number(pushedOn[i]), Number(pushedOn[i + 1]) + gap);
  const isBlocked = ordered.some(({ isStopping }) => isStopping);
  return ordered.flatMap((flight, i) => {
    const { start, end } = flight.track;
    const share = isBlocked ? 0 : (flight.distance - start) / (end - start);
    const distance = Number(heldBack[i]) + share * (Number(pushedOn[i]) - Number(heldBack[i]));
    return distance >= start && distance <= Math.max(end, flight.distance) ? { ...flight, distance } : [];
  });
}

/** Returns how far a message has moved to its right, from 0 to 1. It does so only to pass an oncoming one. */
function getSwerve({ track, distance }: Flight, all: readonly Flight[]): number {
  const shares = all.map((other) => {
    if (other.track.route.link !== track.route.link || other.track.route === track.route) return 0;
    const gap =
      Math.abs(distance + other.distance - track.length) - track.halfLength - other.track.halfLength;
    return clamp(1 - gap / PASSING_DISTANCE);
  });
  const share = Math.max(...shares);
  return share * share * (3 - 2 * share);
}

/** @param growth From 0 for its smallest size to 1 for its full size. */
function placeBody({ track, distance }: Flight, growth: number, swerve: number) {
  const scale = MIN_SCALE + (1 - MIN_SCALE) * growth;
  const lane = scale * swerve * (track.halfWidth + 1);
  const at = track.route.getPoint(distance / track.length, lane);
  return { at, size: move([0, 0], track.body.size, scale), scale, lane };
}

/** Returns the space between two boxes, which is negative if they overlap. */
const getClearance = (a: Box, b: Box): number =>
  Math.max(...([0, 1] as const).map((i) => Math.abs(a.at[i] - b.at[i]) - (a.size[i] + b.size[i]) / 2));

/**
 * Where two wires meet, messages that make way on both would swerve into each other, so they shrink. One that would
 * still cover something waits before that, or has already passed it.
 */
function placeBodies<T extends Flight>(flights: readonly T[]) {
  const wanted = flights.map((flight) => {
    const { track, distance } = flight;
    const room = Math.min(distance - track.start, track.end - distance);
    const growth = flight.isRepeat ? 0 : clamp(room / (2 * track.halfLength));
    const swerve = getSwerve(flight, flights);
    return { flight, link: track.route.link, growth, swerve, box: placeBody(flight, growth, swerve) };
  });
  const bodies = wanted.map(({ flight, link, growth, swerve, box }) => {
    const others = wanted.filter((other) => other.link !== link);
    const clearance = Math.min(SQUEEZE_DISTANCE, ...others.map((other) => getClearance(box, other.box)));
    const squeeze = swerve * clamp(1 - clearance / SQUEEZE_DISTANCE);
    const place = (distance: number) => ({
      ...flight,
      distance,
      ...placeBody({ ...flight, distance }, growth * (1 - squeeze), swerve),
    });
    return { body: place(flight.distance), place };
  });
  for (const item of bodies.toReversed()) {
    const { track, distance, lane, isStopping } = item.body;
    const { tags, obstacles } = track.surroundings;
    const others = bodies.flatMap((other) => (other === item ? [] : other.body));
    function isFree(body: Box): boolean {
      const box = grow(body, -GRAZE);
      return (
        sumOverlaps(box, others) + sumOverlaps(box, tags) === 0 &&
        (lane === 0 || sumOverlaps(box, obstacles) === 0)
      );
    }
    if (isFree(item.body)) continue;
    const end = isStopping ? distance : track.end;
    const free = SHIFTS.map((shift) => distance + shift).find(
      (other) => track.start <= other && other <= end && isFree(item.place(other)),
    );
    if (free !== undefined) item.body = item.place(free);
  }
  return bodies.map(({ body }) => body);
}

/**
 * Places messages and their labels. A label is left out while it would cover another message or its label.
 * @returns The box of each message that has room on its wire, with its scale and its label.
 */
export function placeFlights<T extends Flight>(flights: readonly T[]) {
  const queued = groups(flights, ({ track }) => track.route).flatMap(([, onRoute]) => queueFlights(onRoute));
  const bodies = placeBodies(queued);
  const taken: Box[] = [...bodies];
  return bodies.map((body) => {
    const { route, label, sides, length, surroundings } = body.track;
    const side = sides[body.side % sides.length];
    if (!label || !side || body.isRepeat) return { ...body, label: null };
    const share = body.distance / length;
    const labelShare = clamp(share, side.from, side.to);
    const at = move(route.getPoint(labelShare, body.lane), side.offset);
    const box = moveInside({ at, size: label.size }, surroundings.size);
    const spaced = { at: box.at, size: move(box.size, [6, 0]) };
    const isShown =
      Math.abs(share - labelShare) <= getLabelLag(route.link.segment, label.size) &&
      taken.every((other) => getOverlap(other === body ? box : spaced, other) === 0) &&
      sumOverlaps(box, surroundings.tags) === 0 &&
      ((body.lane === 0 && !side.isCrowded) || sumOverlaps(grow(box, -1), surroundings.obstacles) === 0);
    if (isShown) taken.push(box);
    return { ...body, label: isShown ? { ...box, shapes: label.shapes } : null };
  });
}
