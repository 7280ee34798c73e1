/**
 * Finds places for the labels of a lane diagram. None hides a bold arrow or a cut, and each is nearer to what it names
 * than to what it could be taken for. A label without such a place stands further off with a leader line if it is needed,
 * and is left out otherwise.
 */

import { cross } from 'd3-array';
import type { Point } from '#/engine/contracts';
import {
  clamp,
  findCrossing,
  getDistance,
  getDistanceToSegment,
  getNormal,
  interpolate,
  move,
  type Segment,
} from '#/web/drawing/geometry';
import {
  type Box,
  getBoxBeside,
  getNearestPoint,
  getOverlap,
  grow,
  sumOverlaps,
} from '#/web/drawing/place-labels';

export interface LaneLabel {
  readonly kind: 'note' | 'mark' | 'bar' | 'arrow';
  readonly text: string;
  readonly size: Point;
  /** What it names: a mark's point, a bar's middle line, or the `lines` of messages that leave together. */
  readonly owners: readonly Segment[];
  /** True if a sentence may name it. Such a label takes a poor place rather than none. */
  readonly isNeeded: boolean;
}

export interface LabelPlace extends Box {
  /** From the label to its owner, if it stands too far away to be clear. */
  readonly leader?: Segment;
}

export interface LaneObstacles {
  readonly bounds: Box;
  /** The y of each lane, from the top. */
  readonly lanes: readonly number[];
  readonly lines: readonly { readonly segment: Segment; readonly weight: 'deciding' | 'plain' | 'repeat' }[];
  readonly marks: readonly Point[];
  /** The ends of the lost messages' `lines`, also of repeats. */
  readonly crosses: readonly Point[];
  /** Arrows' heads, crosses and rings. */
  readonly ends: readonly Point[];
  /** Cuts, and the rings around handles. */
  readonly keptClear: readonly Box[];
  /** Bars and outages. */
  readonly periods: readonly Box[];
}

/** From a label to the middle of the line, or to the edge of the bar, that it stands beside. */
const LINE_GAP = 2.5;
/** From a label to the point that it stands beside. */
const POINT_GAP = 7.5;
const POINT_RADIUS = 5;
/** Another arrow or mark must be this much further from an arrow's label than its own arrow is. */
const OWNER_MARGIN = 1.5;
/** A label that is nearer than this to another's arrow, or to another label, seems to touch it. */
const CLEARANCE = 4;
/** Where along an arrow its label may stand, besides the middle of a gap between lanes. */
const SHARES = [0.5, 0.35, 0.65, 0.2, 0.8, 0.42, 0.58, 0.27, 0.73, 0.1, 0.9, 0];
/** What makes a place worse, although no rule forbids it. `leader` and `ahead` are per unit of length. */
const COSTS = {
  arrow: 2,
  arrowInBar: 0.8,
  ownArrow: 0.4,
  repeat: 0.1,
  lane: 0.5,
  outage: 2.5,
  besideName: 2,
  nearMiss: 0.3,
  period: 3,
  outsideBar: 2,
  unclearOwner: 1.5,
  leader: 0.05,
  ahead: 0.015,
};
/** From this cost, a needed label tries a leader line, and another is left out. */
const MAX_COSTS = { needed: 3, other: 2 };
/** How far from its owner a label with a leader line may stand. */
const LEADER_LENGTHS = [11, 18, 26, 36, 48, 62, 80];
const DIRECTIONS = cross([0, 1, -1], [-1, 1, 0]).filter(([x, y]) => x || y);

const getReach = ({ at, size }: Box, axis: 0 | 1, side: number) => at[axis] + (side * size[axis]) / 2;
// These two are written out, because a layout calls them thousands of times.
const overlaps = (a: Box, b: Box) =>
  2 * Math.abs(a.at[0] - b.at[0]) < a.size[0] + b.size[0] - 0.01 &&
  2 * Math.abs(a.at[1] - b.at[1]) < a.size[1] + b.size[1] - 0.01;
const getGapToPoint = ({ at, size }: Box, point: Point) =>
  Math.sqrt(
    Math.max(0, Math.abs(point[0] - at[0]) - size[0] / 2) ** 2 +
      Math.max(0, Math.abs(point[1] - at[1]) - size[1] / 2) ** 2,
  );

/** Returns the distance between a box and a line, or `max` if it is at least that. */
function getGapToLine(box: Box, line: Segment, max = Infinity): number {
  const { 0: x1, 1: y1 } = line[0];
  const { 0: x2, 1: y2 } = line[1];
  const apartX = Math.abs((x1 + x2) / 2 - box.at[0]) - (Math.abs(x2 - x1) + box.size[0]) / 2;
  const apartY = Math.abs((y1 + y2) / 2 - box.at[1]) - (Math.abs(y2 - y1) + box.size[1]) / 2;
  if (apartX >= max || apartY >= max) return max;
  // The corner that is nearest to the whole line, of which `line` is a part.
  const length = Math.sqrt((x2 - x1) ** 2 + (y2 - y1) ** 2) || 1;
  const normal = [(y1 - y2) / length, (x2 - x1) / length] as const;
  const offset = (box.at[0] - x1) * normal[0] + (box.at[1] - y1) * normal[1];
  const clearance =
    Math.abs(offset) - (Math.abs(normal[0]) * box.size[0] + Math.abs(normal[1]) * box.size[1]) / 2;
  if (clearance >= max) return max;
  if (clearance < 0 && apartX < 0 && apartY < 0) return 0;
  const corner: Point = [
    getReach(box, 0, offset * normal[0] > 0 ? -1 : 1),
    getReach(box, 1, offset * normal[1] > 0 ? -1 : 1),
  ];
  return Math.min(
    max,
    getDistanceToSegment(corner, line),
    getGapToPoint(box, line[0]),
    getGapToPoint(box, line[1]),
  );
}

/** Whether a line comes nearer to a box than `gap`. */
export const touches = (box: Box, line: Segment, gap = 0.5) => getGapToLine(box, line, gap) < gap;

function* listMarkCentres([x, y]: Point, [width, height]: Point, outward: number): Generator<Point> {
  const half = width / 2;
  for (const shift of [0, half - 6, 6 - half, half / 2, -half / 2, half, -half, half + 5, -half - 5])
    for (const up of [outward, -outward]) yield [x + shift, y + up * (height / 2 + POINT_GAP)];
  for (const shift of [0, -3, 3, -7, 7])
    for (const side of [1, -1]) yield [x + side * (half + POINT_GAP), y + shift];
}

/** Inside the bar from its start, and then against its outside. */
function* listBarCentres(
  [[left, y], [right]]: Segment,
  [width, height]: Point,
  outward: number,
): Generator<Point> {
  const half = width / 2;
  const step = Math.max(6, (right - left) / 48);
  for (let x = left + half + 2; x < right - half; x += step) yield [x, y];
  for (const up of [outward, -outward]) {
    const outside = y + up * (height + 0.5);
    if (right - left < width) yield [(left + right) / 2, outside];
    for (let x = left + half; x < right + half - 4; x += step) yield [x, outside];
    for (let x = left + half; x > left - half + 4; x -= step) yield [x, outside];
  }
}

/** Beside the arrow, in the middle of a gap between lanes if possible. A thin arrow's label may also lie on it. */
function* listArrowCentres(
  line: Segment,
  [width, height]: Point,
  lanes: readonly number[],
): Generator<Point> {
  const [[, fromY], end] = line;
  const rise = end[1] - fromY;
  const normal = getNormal(line);
  const endsInCross = !lanes.includes(end[1]);
  const middles = lanes.slice(1).map((y, i) => (y + (lanes[i] as number)) / 2);
  if (rise < 0) middles.reverse();
  const toShare = (y: number) => (y - fromY) / rise;
  const isOnLine = (share: number) => 0 <= share && share <= 1;
  const middleShares = middles.map(toShare).filter(isOnLine);
  const getBesideEnd = (side: Point) => getBoxBeside(end, side, POINT_GAP, [width, height]).at;
  // A prop rides on its arrow.
  if (width === height) for (const share of middleShares) yield interpolate(line, share);
  if (endsInCross) for (const side of [1, -1]) yield getBesideEnd([side, 0]);
  // To the right and to the left, with one corner at the line.
  const offsets = [-Math.sign(rise), Math.sign(rise)].map(
    (side): Point => [
      side * ((Math.sign(normal[0]) * width) / 2 + normal[0] * LINE_GAP),
      side * ((Math.sign(normal[1]) * height) / 2 + normal[1] * LINE_GAP),
    ],
  );
  for (const y of middles)
    for (const offset of offsets) {
      const share = toShare(y - offset[1]);
      if (isOnLine(share)) yield move(interpolate(line, share), offset);
    }
  for (const share of SHARES) for (const offset of offsets) yield move(interpolate(line, share), offset);
  for (const share of [...middleShares, 0.35, 0.65]) yield interpolate(line, share);
  if (endsInCross) for (const side of DIRECTIONS) yield getBesideEnd(side);
}

function listCentres(
  { kind, size }: LaneLabel,
  owner: Segment,
  { bounds, lanes }: LaneObstacles,
): Iterable<Point> {
  const outward = owner[0][1] <= bounds.at[1] ? -1 : 1;
  switch (kind) {
    case 'note':
      return cross([0, bounds.size[1] - size[1] - 2], [1, 0, 0.5], (y, share) =>
        move(interpolate(owner, share), [(0.5 - share) * size[0], y + size[1] / 2]),
      );
    case 'mark':
      return listMarkCentres(owner[0], size, outward);
    case 'bar':
      return listBarCentres(owner, size, outward);
    case 'arrow':
      return listArrowCentres(owner, size, lanes);
  }
}

/** Lists the places next to a label's owners, in order of preference. */
function* listNearPlaces(label: LaneLabel, obstacles: LaneObstacles): Generator<LabelPlace> {
  for (const owner of label.owners)
    for (const at of listCentres(label, owner, obstacles)) yield { at, size: label.size };
}

/** Lists the near places, and then those with a leader line. */
function* listAllPlaces(label: LaneLabel, obstacles: LaneObstacles): Generator<LabelPlace> {
  yield* listNearPlaces(label, obstacles);
  const { kind, size, owners } = label;
  const [minX, maxX] = [-1, 1].map((side) => getReach(obstacles.bounds, 0, side) - (side * size[0]) / 2);
  const targets = (kind === 'mark' ? [0] : [0.5, 0.3, 0.7]).map((share) =>
    interpolate(owners[0] as Segment, share),
  );
  for (const length of LEADER_LENGTHS)
    for (const target of targets)
      for (const side of DIRECTIONS) {
        const [x, y] = getBoxBeside(target, side, length, size).at;
        const box: Box = { at: [clamp(x, minX, maxX), y], size };
        yield { at: box.at, size, leader: [getNearestPoint(box, target), target] };
      }
}

/** Whether a label on a line would hide nearly a third of it. */
function isTooShort(line: Segment, [width, height]: Point): boolean {
  const [[x1, y1], [x2, y2]] = line;
  return Math.min(width / Math.abs(x2 - x1), height / Math.abs(y2 - y1)) > 0.3;
}

/** Keeps what is near enough to matter to a label. */
function selectNear({ size, owners }: LaneLabel, obstacles: LaneObstacles, reach: number): LaneObstacles {
  const xs = owners.flatMap(([[from], [to]]) => [from, to]);
  const [left, right] = [Math.min(...xs) - size[0] - reach, Math.max(...xs) + size[0] + reach];
  const isNear = (point: Point) => left < point[0] && point[0] < right;
  return {
    ...obstacles,
    lines: obstacles.lines.filter(({ segment }) => segment[0][0] < right && segment[1][0] > left),
    marks: obstacles.marks.filter(isNear),
    crosses: obstacles.crosses.filter(isNear),
    ends: obstacles.ends.filter(isNear),
  };
}

/** Returns what it costs that a label could be taken for another's. A bar's label has the bar's colour behind it. */
function getOwnerCost(
  box: Box,
  { kind, owners }: LaneLabel,
  { lines, marks, crosses }: LaneObstacles,
): number {
  if (kind !== 'mark' && kind !== 'arrow') return 0;
  const ownGap = Math.min(...owners.map((owner) => getGapToLine(box, owner)));
  const ownDistance = Math.min(...owners.map((owner) => getDistanceToSegment(box.at, owner)));
  const minGap = ownGap + (kind === 'arrow' ? OWNER_MARGIN : -0.01);
  const rivals =
    kind === 'arrow'
      ? lines.filter((line) => line.weight !== 'repeat' && !owners.includes(line.segment))
      : [];
  if (marks.some((mark) => getGapToPoint(box, mark) < minGap)) return Infinity;
  // Beside another's cross, it would say that its own message is lost.
  const isOthers = (point: Point) => owners.every(([, end]) => getDistance(end, point) > 1);
  if (
    kind === 'arrow' &&
    crosses.some((at) => getGapToPoint(box, at) < minGap + POINT_RADIUS && isOthers(at))
  )
    return Infinity;
  if (rivals.some(({ segment }) => touches(box, segment, minGap))) return Infinity;
  const isUnclear =
    marks.some((mark) => getDistance(box.at, mark) < ownDistance - 0.01) ||
    rivals.some(({ segment }) => getDistanceToSegment(box.at, segment) < ownDistance);
  if (isUnclear) return COSTS.unclearOwner;
  return rivals.some(({ segment }) => touches(box, segment, minGap + 3 * CLEARANCE)) ? COSTS.nearMiss : 0;
}

function getLeaderCost(leader: Segment, { owners }: LaneLabel, { lines, marks }: LaneObstacles): number {
  const crossed = lines.filter(
    ({ segment, weight }) =>
      weight !== 'repeat' && !owners.includes(segment) && findCrossing(leader, segment) !== null,
  );
  const passesMark = marks.some(
    (mark) => getDistance(mark, leader[1]) > 1 && getDistanceToSegment(mark, leader) < 4,
  );
  return COSTS.leader * getDistance(...leader) + COSTS.lane * crossed.length + (passesMark ? COSTS.arrow : 0);
}

function getLineCost(
  box: Box,
  { kind, owners }: LaneLabel,
  { lines }: LaneObstacles,
  isInBar: boolean,
): number {
  let cost = 0;
  for (const { segment, weight } of lines) {
    const gap = getGapToLine(box, segment, CLEARANCE);
    if (gap === CLEARANCE) continue;
    const isOwn = owners.includes(segment);
    if (gap >= (weight === 'deciding' ? 1.5 : 0.5)) {
      if (!isOwn && weight !== 'repeat') cost += COSTS.nearMiss;
      continue;
    }
    if (weight === 'deciding' || (isOwn && isTooShort(segment, box.size))) return Infinity;
    const isProp = kind === 'arrow' && box.size[0] === box.size[1];
    if (isOwn) cost += isProp ? 0 : COSTS.ownArrow;
    else if (weight === 'repeat') cost += COSTS.repeat;
    else cost += isInBar ? COSTS.arrowInBar : COSTS.arrow;
  }
  return cost;
}

/** Returns what it costs to stand on a bar, an outage or a lane's line. */
function getGroundCost(box: Box, { bounds, lanes, periods }: LaneObstacles, isInBar: boolean): number {
  const share = sumOverlaps(box, periods) / (box.size[0] * box.size[1]);
  if (isInBar) return share > 1.01 ? COSTS.outage : 0;
  if (share > 0.01) return COSTS.lane + COSTS.period * share;
  if (lanes.every((y) => Math.abs(y - box.at[1]) >= box.size[1] / 2 + 1)) return 0;
  return getReach(box, 0, -1) - getReach(bounds, 0, -1) < 3 * POINT_GAP ? COSTS.besideName : COSTS.lane;
}

/**
 * Returns how far a label stands after a bar's start or an arrow's middle, where playback first needs it. A short way
 * doesn't count.
 */
function getLead(box: Box, { kind, owners }: LaneLabel): number {
  if (kind === 'note') return 0;
  const [start, end] = owners[0] as Segment;
  const x = kind === 'bar' ? start[0] : (start[0] + end[0]) / 2;
  return Math.max(0, getReach(box, 0, -1) - x - 3 * POINT_GAP);
}

/** Returns what a place costs, or infinity if it breaks a rule or costs at least `max`. */
function getCost(place: LabelPlace, label: LaneLabel, obstacles: LaneObstacles, max: number): number {
  const { bounds, marks, ends, keptClear } = obstacles;
  const { at, size, leader } = place;
  const isInBar = label.kind === 'bar' && !leader && at[1] === label.owners[0]?.[0][1];
  let cost = COSTS.ahead * getLead(place, label) + (label.kind === 'bar' && !isInBar ? COSTS.outsideBar : 0);
  if (cost >= max) return Infinity;
  const coversPoint = (point: Point) =>
    Math.abs(point[0] - at[0]) < size[0] / 2 + POINT_RADIUS &&
    Math.abs(point[1] - at[1]) < size[1] / 2 + POINT_RADIUS;
  if (marks.some(coversPoint) || ends.some(coversPoint) || keptClear.some((box) => overlaps(place, box)))
    return Infinity;
  if (getOverlap(place, bounds) < size[0] * size[1] - 0.01) return Infinity;
  cost += getGroundCost(place, obstacles, isInBar);
  if (cost < max) cost += getLineCost(place, label, obstacles, isInBar);
  if (cost < max)
    cost += leader ? getLeaderCost(leader, label, obstacles) : getOwnerCost(place, label, obstacles);
  return cost < max ? cost : Infinity;
}

/** @param urgent These choose first, and may take a leader line at once. */
function choosePlaces(labels: readonly LaneLabel[], obstacles: LaneObstacles, urgent: readonly LaneLabel[]) {
  const chosen = new Map<LaneLabel, LabelPlace>();
  const taken: LabelPlace[] = [];
  const isTaken = (place: LabelPlace) =>
    taken.some(
      (other) =>
        overlaps(place, other) ||
        (place.leader && touches(other, place.leader)) ||
        (other.leader && touches(place, other.leader)),
    );
  function choose(label: LaneLabel, places: Iterable<LabelPlace>, reach: number, maxCost: number): void {
    const near = selectNear(label, obstacles, reach + 3 * POINT_GAP);
    let least = maxCost;
    for (const place of places) {
      // The leader lines only get longer.
      if (place.leader && COSTS.leader * getDistance(...place.leader) >= least) break;
      let cost = getCost(place, label, near, least);
      if (cost === Infinity || isTaken(place)) continue;
      // It would be read as a second line of the other.
      const grown = grow(place, CLEARANCE);
      if (label.kind === 'arrow' && taken.some((other) => overlaps(grown, other))) cost += COSTS.nearMiss;
      if (cost >= least) continue;
      chosen.set(label, place);
      least = cost;
      // This runs on every frame of a drag, and most labels end here with their first place.
      if (cost === 0) break;
    }
    const best = chosen.get(label);
    if (best) taken.push(best);
  }
  const chooseNear = (label: LaneLabel, maxCost: number) =>
    choose(label, listNearPlaces(label, obstacles), 0, maxCost);
  const chooseAny = (label: LaneLabel) =>
    choose(label, listAllPlaces(label, obstacles), Math.max(...LEADER_LENGTHS), Infinity);
  // Every mark needs its own label. Bars and arrows can do with that of another that has the same words.
  const isMissing = (label: LaneLabel) =>
    !chosen.has(label) &&
    (label.kind === 'mark' ||
      !labels.some((other) => other.kind === label.kind && other.text === label.text && chosen.has(other)));
  const needed = labels.filter((label) => label.isNeeded && !urgent.includes(label));
  for (const label of urgent) if (isMissing(label)) chooseAny(label);
  for (const label of needed) chooseNear(label, MAX_COSTS.needed);
  for (const label of needed) if (isMissing(label)) chooseAny(label);
  const missing = [...urgent, ...needed].filter(isMissing);
  for (const label of labels) if (!label.isNeeded) chooseNear(label, MAX_COSTS.other);
  return { chosen, missing };
}

/** Returns the place of each label, or null if it is left out. Needed labels choose first, and otherwise earlier ones. */
export function placeLaneLabels(
  labels: readonly LaneLabel[],
  obstacles: LaneObstacles,
): (LabelPlace | null)[] {
  const first = choosePlaces(labels, obstacles, []);
  const second = first.missing.length > 0 ? choosePlaces(labels, obstacles, first.missing) : first;
  const { chosen } = second.missing.length < first.missing.length ? second : first;
  return labels.map((label) => chosen.get(label) ?? null);
}
