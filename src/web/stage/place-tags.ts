/** Finds free space for the flags of faults and for the Repair buttons. */

import { cross, least, range, sort } from 'd3-array';
import type { NodePlace, Point, Scene } from '#/engine/contracts';
import {
  findCrossing,
  getCurvePoint,
  getDirection,
  getDistance,
  getDistanceToSegment,
  getNormal,
  interpolate,
  move,
} from '#/web/drawing/geometry';
import {
  type Box,
  getBoxBeside,
  getNearestPoint,
  getOverlap,
  moveInside,
  sumOverlaps,
} from '#/web/drawing/place-labels';
import { type FlagLook, measureFlag, measureTag } from './draw-marks';
import { getGap } from './find-cracks';
import { listSceneBoxes } from './mark-boxes';
import { type Crack, formatLoss, STREAM_WIDTH, type StageLink, type StageModel } from './stage-model';

/** The room that a message takes on its wire, in stage units. */
const TRAFFIC_SIZE: Point = [28, 26];
/** What it takes in addition on a slow link, where messages pass each other: on a level wire, and on an upright one. */
const PASSING_SIZE: Readonly<Record<'level' | 'upright', Point>> = { level: [4, 22], upright: [30, 22] };
/** Where nothing is free, covering a mark counts this many times as much as covering a wire. */
const CONTENT_WEIGHT = 6;
/** If no usual place is free, a tag tries these offsets from its target, nearest first. In stage units. */
const GRID_STEPS = range(-150, 151, 10);
const GRID: readonly Point[] = sort(cross(GRID_STEPS, GRID_STEPS), (offset) => Math.hypot(...offset));
/** Added to the distance of a place from which the line to its target would cross a wire. */
const CROSSING_COST = 50;
/** The corners of a flag are empty, and so are those of what it keeps off. */
const GRAZE: Point = [-4, -3];
const SIDES: readonly Point[] = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
];
const CRACK_TEXTS = { past: 'was cut', present: 'Repair', future: 'will cut' };

export interface Tag extends Box {
  readonly text: string;
  /** A `button` is drawn only where the learner can repair. */
  readonly look: FlagLook | 'button';
  readonly crack?: Crack;
  /** The id of the node that it is about. */
  readonly node?: string;
  /** A point of its link, or of its node or crack if it doesn't touch that. A line leads there. */
  readonly anchor?: Point | undefined;
}

const isShown = ({ isQuiet, delayUs }: StageLink) => !isQuiet || delayUs > 0;

/** Returns boxes along a link, which its messages pass through. */
export function listWireBoxes({ segment, bend }: StageLink, size: Point): readonly Box[] {
  const count = Math.ceil(getDistance(...segment) / 16);
  return range(count).map((i) => ({ at: getCurvePoint(segment, bend, (i + 0.5) / count), size }));
}

function getPassingSize({ segment, delayUs }: StageLink, { sampleEvery }: Scene): Point {
  // The room for a stream already includes its lanes.
  const steepness = sampleEvery ? 0 : Math.abs(getDirection(segment)[1]);
  return delayUs > 0 ? interpolate([PASSING_SIZE.level, PASSING_SIZE.upright], steepness) : [0, 0];
}

/** Lists places around a node, nearest first: on each of its sides, and shifted along that side. */
function listNodePlaces({ at, size: nodeSize }: NodePlace, size: Point): readonly Point[] {
  return cross([1, 11, 22], [0, 0.3, -0.3, 0.6, -0.6]).flatMap(([gap, shift]) =>
    SIDES.map(([x, y]) => {
      const edge = move(at, [x * nodeSize[0], y * nodeSize[1]], 0.5);
      return move(getBoxBeside(edge, [x, y], gap, size).at, [y * size[0], x * nodeSize[1]], shift);
    }),
  );
}

/** Lists places beside a link, first those that leave room for labels. None is beyond or nearer to another link. */
function listLinkPlaces(link: StageLink, size: Point, { links }: StageModel): readonly Point[] {
  const { segment, bend, outward } = link;
  const normal = getNormal(segment);
  const reach = (Math.abs(normal[0]) * size[0] + Math.abs(normal[1]) * size[1]) / 2;
  const side = bend === 0 ? outward : Math.sign(bend);
  const others = links.filter((other) => other !== link && isShown(other));
  return cross([38, 26, 17], [0.5, 0.35, 0.65, 0.2, 0.8]).flatMap(([gap, share]) =>
    [side, -side].flatMap((sign) => {
      const onLink = getCurvePoint(segment, bend, share);
      const at = move(onLink, normal, sign * (gap + reach));
      const isMisleading = others.some(
        (other) =>
          findCrossing([onLink, at], other.segment) !== null ||
          getDistanceToSegment(at, other.segment) < getDistanceToSegment(at, segment),
      );
      return isMisleading ? [] : [at];
    }),
  );
}

/** Lists places at the ends of a crack, by preference the upper or left one, and then along it. */
function listCrackPlaces({ line }: Crack): readonly Point[] {
  const [x, y] = getDirection(line);
  const isForward = Math.abs(y) > 0.4 ? y > 0 : x > 0;
  const ends = isForward ? line : line.toReversed();
  return cross([0, 24, -24, 36, -36], [0, 14, -16, -32, -48]).flatMap(([aside, beyond]) =>
    ends.map((end) => move(move(end, [x, y], end === line[0] ? -beyond : beyond), getNormal(line), aside)),
  );
}

/**
 * Finds the first of some places that is free, or else the free place that is nearest to `target`, or else the one
 * that covers least. Wires count as taken.
 * @param taken The tags that have been placed.
 * @param isAllowed Excludes places that would mislead.
 */
function findPlace(
  model: StageModel,
  taken: readonly Box[],
  size: Point,
  usual: readonly Point[],
  target: Point,
  isAllowed: (box: Box) => boolean = () => true,
) {
  const toBox = (at: Point) => moveInside({ at, size }, model.size);
  const content = [...taken, ...listSceneBoxes(model)];
  const { links, scene } = model;
  const shownLinks = links.filter(isShown);
  const trafficSize = move(TRAFFIC_SIZE, [2, 2], scene.sampleEvery ? (scene.streamWidth ?? STREAM_WIDTH) : 0);
  const wires = shownLinks.flatMap((link) =>
    listWireBoxes(link, move(trafficSize, getPassingSize(link, scene))),
  );
  const obstacles = [...content, ...wires];
  function isFree({ at }: Box): boolean {
    const box = { at, size: move(size, GRAZE) };
    return obstacles.every((other) => getOverlap(box, other) === 0);
  }
  const places = usual.map(toBox).filter(isAllowed);
  const free = places.find(isFree);
  if (free) return { ...free, isFar: false };
  const otherLinks = shownLinks.filter(
    ({ segment, bend }) => getDistanceToSegment(target, segment) > Math.abs(bend) + 1,
  );
  let far: Box | undefined;
  let farCost = Infinity;
  for (const offset of GRID) {
    const box = toBox(move(target, offset));
    const line = [target, getNearestPoint(box, target)] as const;
    const distance = getDistance(...line);
    if (distance >= farCost || !isAllowed(box) || !isFree(box)) continue;
    const isAcross = otherLinks.some(({ segment }) => findCrossing(line, segment) !== null);
    const cost = distance + (isAcross ? CROSSING_COST : 0);
    if (cost < farCost) [far, farCost] = [box, cost];
  }
  if (far) return { ...far, isFar: true };
  const getCost = (box: Box) => CONTENT_WEIGHT * sumOverlaps(box, content) + sumOverlaps(box, wires);
  return { ...(least([...places, toBox(target)], getCost) as Box), isFar: false };
}

/** Finds free space for a box beside a node. It is never nearer to another node, which it would seem to be about. */
export function placeBesideNode(model: StageModel, taken: readonly Box[], place: NodePlace, size: Point) {
  const getBoxGap = (node: NodePlace, box: Box) => getGap(node, getNearestPoint(box, node.at));
  const isNearest = (box: Box) =>
    model.nodes.every(
      (other) => other.place === place || getBoxGap(place, box) < getBoxGap(other.place, box),
    );
  return findPlace(model, taken, size, listNodePlaces(place, size), place.at, isNearest);
}

function createTags(model: StageModel): readonly Tag[] {
  const { nodes, links, cracks, sharedLoss } = model;
  const tags: Tag[] = [];
  for (const { id, tag, place } of nodes) {
    if (!tag) continue;
    const { at, size } = placeBesideNode(model, tags, place, measureFlag(tag.text, tag.look));
    const nearest = getNearestPoint({ at, size }, place.at);
    const gap = getGap(place, nearest);
    const anchor = gap > 3 ? move(nearest, getDirection([nearest, place.at]), gap) : undefined;
    tags.push({ ...tag, node: id, at, size, anchor });
  }
  for (const crack of cracks) {
    const text = CRACK_TEXTS[crack.phase];
    const look = crack.phase === 'present' ? 'button' : 'plain';
    const size = look === 'button' ? measureTag(text) : measureFlag(text, look);
    const { isFar, ...box } = findPlace(
      model,
      tags,
      size,
      listCrackPlaces(crack),
      interpolate(crack.line, 0.5),
    );
    const end = least(crack.line, (point) => getDistance(point, box.at));
    tags.push({ text, look, crack, ...box, anchor: isFar ? end : undefined });
  }
  for (const link of links.filter((link) => link.tag && isShown(link))) {
    const look = link.delayUs > 0 || link.isLossy ? 'link fault' : 'plain';
    // One fault needs one tag. Their colour shows which links share it.
    if (link.delayUs > 0 && tags.some(({ text }) => text === link.tag)) continue;
    const size = measureFlag(link.tag, look);
    const onLink = [0.5, 0.3, 0.7].map((share) => getCurvePoint(link.segment, link.bend, share));
    const { at } = findPlace(model, tags, size, listLinkPlaces(link, size, model), onLink[0] as Point);
    const anchor = least(onLink, (point) => getDistance(point, at));
    tags.push({ text: link.tag, look, at, size, anchor });
  }
  if (sharedLoss > 0) {
    const text = formatLoss(sharedLoss);
    const [width, height] = model.size;
    const edges = cross([0, height], [0.5, 0, 1, 0.25, 0.75], (y, x): Point => [x * width, y]);
    const { at, size } = findPlace(model, tags, measureFlag(text, 'link fault'), edges, [
      width / 2,
      height / 2,
    ]);
    tags.push({ text, look: 'link fault', at, size });
  }
  return tags;
}

/** The drawing, the motion and every move of the pointer ask for the same model's tags. */
const tagsByModel = new WeakMap<StageModel, readonly Tag[]>();
/** Most events move nothing that tags keep off, so each scene keeps its last search. */
const lastSearches = new WeakMap<
  Scene,
  { readonly key: string; readonly cracks: readonly Crack[]; readonly tags: readonly Tag[] }
>();

function findTags(model: StageModel): readonly Tag[] {
  const { scene, size, nodes, links, cracks, sharedLoss } = model;
  if (cracks.length === 0 && sharedLoss === 0 && ![...nodes, ...links].some(({ tag }) => tag)) return [];
  const key = JSON.stringify([size, nodes, links, sharedLoss, listSceneBoxes(model)]);
  const last = lastSearches.get(scene);
  if (last?.key === key && last.cracks === cracks) return last.tags;
  const tags = createTags(model);
  lastSearches.set(scene, { key, cracks, tags });
  return tags;
}

/** Returns the flags and buttons of a model. */
export function placeTags(model: StageModel): readonly Tag[] {
  if (!tagsByModel.has(model)) tagsByModel.set(model, findTags(model));
  return tagsByModel.get(model) as readonly Tag[];
}

/** Returns the place of the button of one of the model's cracks. */
export const getCrackHandle = (crack: Crack, model: StageModel): Point =>
  (placeTags(model).find((tag) => tag.crack === crack) as Tag).at;
