/** Messages as lines between lanes: the part of a drawing that comes from journeys. Pure; CSS pixels. */

import type { Scenario } from '#/scenario/schema/scenario';
import type { MessageView, Micros } from '#/sim';
import { endWithin, type Journey, type TraceSpans } from './trace-spans';
import type { Lane, Viewport } from './viewport';

/** A corner of the line: a time, and how far along the link, 0 to 1. */
interface Corner {
  readonly at: Micros;
  readonly place: number;
}

/** The straight line it is on: where it would be at any time. */
interface Course {
  left: Micros;
  arrives: Micros;
}

export interface JourneyPath {
  readonly corners: readonly Corner[];
  /** For a message that is still moving: the line its head is on. */
  readonly heading: Readonly<Course> | null;
  /** Since when it has been held, if it is held now. */
  readonly held: Corner | null;
}

const placeOn = ({ left, arrives }: Course, at: Micros): number =>
  arrives <= left ? 1 : Math.min(1, Math.max(0, (at - left) / (arrives - left)));

/** When the original of a copy would have set out, had it never been parked. */
function leftOf(story: TraceSpans, journey: Journey, at: Micros): Micros {
  let left = journey.at;
  let heldAt = -1;
  for (const change of journey.changes) {
    if (change.at > at) break;
    if (change.type === 'held') heldAt = change.at;
    if (change.type === 'released' && heldAt >= 0) {
      left += change.at - heldAt;
      heldAt = -1;
    }
  }
  if (heldAt >= 0) left += at - heldAt;
  const origin = story.journey(journey.origin);
  return origin && origin !== journey ? leftOf(story, origin, journey.at) + (left - journey.at) : left;
}

/** How much later than first planned a message moves, by being parked and delayed, and how long it was parked. */
function lag(journey: Journey, entries: number, until: Micros): { total: Micros; parked: Micros } {
  let [total, parked, heldAt] = [0, 0, -1];
  for (const change of journey.changes) {
    if (change.entry >= entries) break;
    if (change.type === 'held') heldAt = change.at;
    else if (change.type === 'delayed') total += change.byUs;
    else if (heldAt >= 0) {
      parked += change.at - heldAt;
      heldAt = -1;
    }
  }
  if (heldAt >= 0) parked += until - heldAt;
  return { total: total + parked, parked };
}

/**
 * `entries` clips the journey to a position; `arrivesAt` is when a message under way will arrive as things
 * stand (for a held one, as when it was parked). Without it, such a journey shows its start only.
 */
export function pathOf(
  story: TraceSpans,
  journey: Journey,
  entries: number,
  arrivesAt: Micros | null = null,
): JourneyPath {
  const end = endWithin(journey.end, entries);
  const waits = endWithin(journey.waits, entries);
  const origin = story.journey(journey.origin);
  const left = origin ? leftOf(story, origin, journey.at) : journey.at;
  const landed = waits?.at ?? (end?.how === 'delivered' ? end.at : null);
  const first = firstArrival(journey, entries, left, landed, end, arrivesAt);
  if (first === null) return { corners: [{ at: journey.at, place: 0 }], heading: null, held: null };

  const course: Course = { left, arrives: first };
  const corners: Corner[] = [{ at: journey.at, place: placeOn(course, journey.at) }];
  let held: Corner | null = null;
  for (const change of journey.changes) {
    if (change.entry >= entries) break;
    const corner: Corner = {
      at: change.at,
      place: held ? (held as Corner).place : placeOn(course, change.at),
    };
    corners.push(corner);
    if (change.type === 'held') held = corner;
    else if (change.type === 'delayed') delay(course, corner, change.byUs);
    else if (held) {
      course.left += change.at - (held as Corner).at;
      course.arrives += change.at - (held as Corner).at;
      held = null;
    }
  }
  if (landed !== null) corners.push({ at: landed, place: 1 });
  else if (end) corners.push({ at: end.at, place: held ? (held as Corner).place : end.place });
  const moving = end === null && waits === null && held === null;
  return { corners, heading: moving ? { ...course } : null, held: end === null ? held : null };
}

/** When it would have arrived had nobody touched it; null when nothing tells. */
function firstArrival(
  journey: Journey,
  entries: number,
  left: Micros,
  landed: Micros | null,
  end: Journey['end'],
  arrivesAt: Micros | null,
): Micros | null {
  if (landed !== null) return landed - lag(journey, entries, landed).total;
  if (end !== null) {
    const moved = end.at - left - lag(journey, entries, end.at).parked;
    return end.place > 0 ? left + moved / end.place : left;
  }
  if (arrivesAt === null) return null;
  const last = journey.changes.findLast((c) => c.entry < entries && c.type !== 'delayed');
  const until = last?.type === 'held' ? last.at : arrivesAt;
  return arrivesAt - lag(journey, entries, until).total;
}

/** It stays where it is and moves on more slowly: the span is stretched around its place. */
function delay(course: Course, { at, place }: Corner, byUs: Micros): void {
  course.arrives = Math.max(course.arrives, at) + byUs;
  if (place < 1) course.left = (at - place * course.arrives) / (1 - place);
}

export type XY = readonly [x: number, y: number];

interface Stretch {
  readonly from: XY;
  /** Null while it lasts: drawn as far as the cursor. */
  readonly to: XY | null;
}

/** A head on its way: where it is at a time follows from these numbers and nothing else. */
export interface Heading {
  readonly left: Micros;
  readonly arrives: Micros;
  readonly fromY: number;
  readonly toY: number;
}

export interface Arrow {
  readonly entry: number;
  readonly endEntry: number | null;
  readonly journey: Journey;
  readonly status: 'delivered' | 'dropped' | 'moving' | 'held' | 'waiting';
  readonly shape: 'square' | 'circle' | 'diamond' | 'hexagon';
  /** Corners that have been passed. */
  readonly points: readonly XY[];
  /** The rest of the line of a moving one, drawn only as far as the cursor. */
  readonly ahead: XY | null;
  readonly heading: Heading | null;
  /** Where it was parked on its link, or waits at a paused node. */
  readonly parked: readonly Stretch[];
  /** From a copy to the message it is a copy of. */
  readonly thread: readonly [XY, XY] | null;
}

const samePoint = (a: XY | null, b: XY | null): boolean =>
  a === b || (a !== null && b !== null && a[0] === b[0] && a[1] === b[1]);

/** Whether two drawings of a message look the same. Those that were parked or copied are few: nobody compares them. */
export const looksAlike = (a: Arrow, b: Arrow): boolean =>
  a === b ||
  (a.entry === b.entry &&
    a.endEntry === b.endEntry &&
    a.status === b.status &&
    a.shape === b.shape &&
    a.points.length === b.points.length &&
    a.points.every((point, i) => samePoint(point, b.points[i] as XY)) &&
    samePoint(a.ahead, b.ahead) &&
    [a, b].every(({ parked, thread }) => parked.length === 0 && thread === null));

export function isInSight(viewport: Viewport, from: Micros, to: Micros): boolean {
  return to >= viewport.from && from <= viewport.from + viewport.length;
}

interface Scene {
  readonly story: TraceSpans;
  readonly entries: number;
  readonly viewport: Viewport;
  readonly lanes: ReadonlyMap<string, Lane>;
  readonly scenario: Scenario;
  /** Where messages under way will arrive, by the entry that put them there. */
  readonly underWay: ReadonlyMap<number, Pick<MessageView, 'arrivesAt'>>;
}

function arrowOf(scene: Scene, journey: Journey): Arrow | null {
  const { story, entries, viewport, lanes, scenario, underWay } = scene;
  const [from, to] = [lanes.get(journey.from), lanes.get(journey.to)];
  if (!from || !to) return null;
  const end = endWithin(journey.end, entries);
  const path = pathOf(story, journey, entries, underWay.get(journey.entry)?.arrivesAt ?? null);
  const xy = ({ at, place }: Corner): XY => [viewport.x(at), from.y + (to.y - from.y) * place];
  const last = path.corners.at(-1) as Corner;
  const { heading } = path;
  const waits = endWithin(journey.waits, entries);
  const parked = stretches(path, xy);
  if (waits) parked.push({ from: [viewport.x(waits.at), to.y], to: end && [viewport.x(end.at), to.y] });
  return {
    entry: journey.entry,
    endEntry: end?.entry ?? null,
    journey,
    status: statusOf(end, path, waits !== null),
    shape: scenario.kinds[journey.kind]?.shape ?? 'circle',
    points: path.corners.map(xy),
    ahead: heading && xy({ at: Math.max(heading.arrives, last.at), place: 1 }),
    heading: heading && { ...heading, fromY: from.y, toY: to.y },
    parked,
    thread: threadOf(scene, journey, path),
  };
}

function statusOf(end: Journey['end'], path: JourneyPath, waits: boolean): Arrow['status'] {
  if (end) return end.how === 'delivered' ? 'delivered' : 'dropped';
  if (path.held) return 'held';
  return waits ? 'waiting' : 'moving';
}

function stretches(path: JourneyPath, xy: (corner: Corner) => XY): Stretch[] {
  const found: Stretch[] = [];
  path.corners.forEach((corner, i) => {
    const next = path.corners[i + 1];
    if (next && next.place === corner.place && next.at > corner.at && corner.place < 1) {
      found.push({ from: xy(corner), to: xy(next) });
    }
  });
  if (path.held) found.push({ from: xy(path.held), to: null });
  return found;
}

/** The copy of a message that has moved on starts away from it; a thin thread says whose copy it is. */
function threadOf({ story, entries, viewport, lanes, underWay }: Scene, journey: Journey, path: JourneyPath) {
  const origin = story.journey(journey.origin);
  const start = path.corners[0];
  if (!origin || !start) return null;
  const [from, to] = [lanes.get(journey.from), lanes.get(journey.to)];
  if (!from || !to) return null;
  const known = pathOf(story, origin, entries, underWay.get(origin.entry)?.arrivesAt ?? null);
  const place = placeAt(known, start.at);
  if (place === null || Math.abs(place - start.place) < 0.02) return null;
  const at = (p: number): XY => [viewport.x(start.at), from.y + (to.y - from.y) * p];
  return [at(start.place), at(place)] as const;
}

function placeAt(path: JourneyPath, at: Micros): number | null {
  const after = path.corners.findIndex((c) => c.at >= at);
  const b = path.corners[after];
  const a = path.corners[Math.max(0, after - 1)];
  if (a && b) return b.at === a.at ? b.place : a.place + ((b.place - a.place) * (at - a.at)) / (b.at - a.at);
  if (path.heading) return (at - path.heading.left) / (path.heading.arrives - path.heading.left);
  return null;
}

/** The arrows of a window. A journey that crosses all of it is drawn as well. */
export function arrowsOf(scene: Scene): readonly Arrow[] {
  const { story, entries, viewport } = scene;
  const found: Arrow[] = [];
  for (const journey of story.journeys) {
    if (journey.entry >= entries || journey.at > viewport.from + viewport.length) break;
    const end = endWithin(journey.end, entries);
    if (end && end.at < viewport.from) continue;
    const arrow = arrowOf(scene, journey);
    if (arrow) found.push(arrow);
  }
  return found;
}

/** Where a head is at a moment. */
export function headAt(heading: Heading, at: Micros): number {
  const span = heading.arrives - heading.left;
  const place = span <= 0 ? 1 : Math.min(1, Math.max(0, (at - heading.left) / span));
  return heading.fromY + (heading.toY - heading.fromY) * place;
}

/** The small shapes of the tape as path data, around a point. */
const round = (n: number): number => Math.round(n * 10) / 10;

export function line(points: readonly XY[]): string {
  return points.map(([x, y], i) => `${i === 0 ? 'M' : 'L'}${round(x)} ${round(y)}`).join('');
}

export function cross([x, y]: XY, r: number): string {
  return `M${round(x - r)} ${round(y - r)}L${round(x + r)} ${round(y + r)}M${round(x + r)} ${round(y - r)}L${round(x - r)} ${round(y + r)}`;
}

/** A filled head at the end of a line, pointing along it. */
export function head([x1, y1]: XY, [x2, y2]: XY, size = 9): string {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [ux, uy] = [(x2 - x1) / length, (y2 - y1) / length];
  const [bx, by] = [x2 - ux * size, y2 - uy * size];
  const half = size * 0.45;
  return `M${round(x2)} ${round(y2)}L${round(bx - uy * half)} ${round(by + ux * half)}L${round(bx + uy * half)} ${round(by - ux * half)}z`;
}
