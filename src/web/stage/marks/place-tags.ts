/** Finds free space for the flags of faults and for the Repair buttons. */

import { cross, extent, least, pairs, range, sort } from 'd3-array';
import type { NodePlace, Point, Scene } from '#/engine/contracts';
import {
  clamp,
  findCrossing,
  getCurvePoint,
  getDirection,
  getDistance,
  getDistanceToSegment,
  getHalfExtent,
  getNormal,
  interpolate,
  move,
  type Segment,
} from '#/web/drawing/geometry';
import {
  type Box,
  crosses,
  getBoxBeside,
  getBoxGap,
  getNearestPoint,
  getOverlap,
  grow,
  listLineBoxes,
  moveInside,
  sumOverlaps,
} from '#/web/drawing/place-labels';
import { listZigzagPoints } from '#/web/drawing/shapes';
import { getGap } from '../model/find-cracks';
import { type Crack, formatLoss, STREAM_WIDTH, type StageLink, type StageModel } from '../model/stage-model';
import { type FlagLook, measureFlag, measureTag } from './draw-marks';
import { listSceneBoxes, listTextBoxes } from './mark-boxes';

/** The room that a message takes on its wire, in stage units. */
const TRAFFIC_SIZE: Point = [28, 26];
/** What it takes in addition on a slow link, where messages pass each other: on a level wire, and on an upright one. */
const PASSING_SIZE: Readonly<Record<'level' | 'upright', Point>> = { level: [4, 22], upright: [30, 22] };
/** Where nothing is free, covering a mark counts this many times as much as covering a wire. */
const CONTENT_WEIGHT = 6;
/** If no usual place is free, a tag tries these offsets from its target, nearest first. In stage units. */
const GRID_STEPS = range(-150, 151, 10);
const GRID: readonly Point[] = sort(cross(GRID_STEPS, GRID_STEPS), (offset) => Math.hypot(...offset));
/** Added to the distance of a place whose line would cross a wire or a text, or that covers a wire or a mark. */
const COSTS = { crossing: 50, noLeader: 400, wire: 200, content: 600 };
/** The corners of a flag are empty, and so are those of what it keeps off. */
const GRAZE: Point = [-4, -3];
/** A tag keeps this far from the scene, where it can. */
const MARGIN = 3;
/** And this far from the nodes that it isn't about. */
const NODE_MARGIN = 10;
/** A flag that is further from its node has a leader line. */
const MAX_TOUCHING_GAP = 3;
const SIDES: readonly Point[] = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
];
/** With its corners. */
const CRACK_WIDTH = 14;
/** A tag may stand on this much of each end of a crack that is longer than five times that. */
const CRACK_END = 15;
const LEADER_WIDTH = 4;
const CRACK_TEXTS = { past: 'was cut', present: 'Repair', future: 'will cut' };

export interface Tag extends Box {
  readonly text: string;
  /** A `button` is drawn only where the learner can repair. */
  readonly look: FlagLook | 'button';
  readonly crack?: Crack;
  /** The id of the node that it is about. */
  readonly node?: string;
  /** From its link, or from its node or crack if it doesn't touch that, to its edge. */
  readonly leader?: Segment | undefined;
  /** Where it, or its leader line, meets its node. Undefined if that line would cross a text. */
  readonly pin?: Point | undefined;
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
  const reach = getHalfExtent(size, normal);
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
function listCrackPlaces({ line }: Crack, size: Point): readonly Point[] {
  const [[x, y], normal] = [getDirection(line), getNormal(line)];
  const isForward = Math.abs(y) > 0.4 ? y > 0 : x > 0;
  const ends = isForward ? line : line.toReversed();
  const [along, across] = [getHalfExtent(size, [x, y]), getHalfExtent(size, normal) + CRACK_WIDTH / 2];
  const offsets = [
    ...cross([0, 0.7 * across, -0.7 * across], [along - 11, along + 4, along / 2, 0]),
    ...cross([across, -across], [0, -16, -32, -48]),
  ];
  return offsets.flatMap(([aside, beyond]) =>
    ends.map((end) => move(move(end, [x, y], end === line[0] ? -beyond : beyond), normal, aside)),
  );
}

/** Returns the part of a crack that no other tag may hide. */
function getCrackMiddle({ line }: Crack): Segment {
  const length = getDistance(...line);
  const share = (CRACK_END + CRACK_WIDTH / 2) / length;
  return length > 5 * CRACK_END ? [interpolate(line, share), interpolate(line, 1 - share)] : line;
}

/** Returns the part of a crack around its links. Its own tag may cover the rest, which only makes it look shorter. */
function getCrackCore({ line, links }: Crack): Segment {
  const [first = 0.5, last = 0.5] = extent(links, ({ segment }) => findCrossing(line, segment));
  const margin = CRACK_END / getDistance(...line);
  return [interpolate(line, clamp(first - margin)), interpolate(line, clamp(last + margin))];
}

export const listLeaderBoxes = (tags: readonly PlacedBox[]): readonly Box[] =>
  tags.flatMap(({ leader }) => (leader ? listLineBoxes(leader, LEADER_WIDTH) : []));

/** Returns boxes along the cracks and the tags' lines, which may cross no label. */
export const listStrokeBoxes = (model: StageModel): readonly Box[] => [
  ...model.cracks.flatMap(({ line }) =>
    pairs(listZigzagPoints(line)).flatMap((part) => listLineBoxes(part, 5)),
  ),
  ...listLeaderBoxes(placeTags(model)),
];

type PlacedBox = Box & Pick<Tag, 'leader'>;

/** What a tag is about. */
interface Target {
  readonly at: Point;
  readonly crack?: Crack;
  /** In order of preference. */
  readonly usualPlaces: readonly Point[];
  /** Returns where a line to the tag starts, if it needs one. */
  readonly getAnchor?: (box: Box) => Point | undefined;
  /** Excludes places that would mislead. `isLoose` says that the tag would have to do without its line there. */
  readonly isAllowed?: (box: Box, isLoose?: boolean) => boolean;
}

/**
 * Finds the first usual place that is free, or else the free place that is nearest to the target, or else the one
 * that covers least. Wires count as taken, and so does a place whose line would cross a text.
 * @param taken The tags that have been placed.
 */
function findPlace(
  model: StageModel,
  taken: readonly PlacedBox[],
  size: Point,
  { at: target, crack: ownCrack, usualPlaces, getAnchor, isAllowed = () => true }: Target,
): PlacedBox {
  const toBox = (at: Point) => moveInside({ at, size }, model.size);
  const { links, scene, cracks, marks } = model;
  const sceneBoxes = listSceneBoxes(model);
  const content = [
    ...taken,
    ...sceneBoxes,
    ...listLeaderBoxes(taken),
    ...cracks.flatMap((crack) =>
      listLineBoxes(crack === ownCrack ? getCrackCore(crack) : getCrackMiddle(crack), CRACK_WIDTH),
    ),
  ];
  const texts = [...taken, ...listTextBoxes(marks)];
  const shownLinks = links.filter(isShown);
  const trafficSize = move(TRAFFIC_SIZE, [2, 2], scene.sampleEvery ? (scene.streamWidth ?? STREAM_WIDTH) : 0);
  const wires = shownLinks.flatMap((link) =>
    listWireBoxes(link, move(trafficSize, getPassingSize(link, scene))),
  );
  const obstacles = [...content, ...wires];
  function withLeader(box: Box): PlacedBox {
    const anchor = getAnchor?.(box);
    return { ...box, leader: anchor && [anchor, getNearestPoint(box, anchor)] };
  }
  const crossesText = ({ leader }: PlacedBox) => leader && texts.some((text) => crosses(leader, text));
  const graze = ({ at }: Box): Box => ({ at, size: move(size, GRAZE) });
  function isFree(box: Box): boolean {
    const grazed = graze(box);
    return obstacles.every((other) => getOverlap(grazed, other) === 0) && !crossesText(withLeader(box));
  }
  const places = usualPlaces.map(toBox).filter((box) => isAllowed(box));
  // A flag may touch its own node.
  const neighbours = [...taken, ...sceneBoxes.filter(({ at }) => at !== target)];
  const free =
    places.find((box) => sumOverlaps(grow(box, MARGIN), neighbours) === 0 && isFree(box)) ??
    places.find(isFree);
  if (free) return withLeader(free);
  const otherLinks = shownLinks.filter(
    ({ segment, bend }) => getDistanceToSegment(target, segment) > Math.abs(bend) + 1,
  );
  let best = { box: toBox(target), cost: Infinity };
  for (const box of [...places, ...GRID.map((offset) => toBox(move(target, offset)))]) {
    const line = [target, getNearestPoint(box, target)] as const;
    let cost = getDistance(...line);
    if (cost >= best.cost || !isAllowed(box)) continue;
    const covered = sumOverlaps(graze(box), content);
    if (covered > 0) cost += COSTS.content + CONTENT_WEIGHT * covered;
    if (cost >= best.cost) continue;
    const coveredWires = sumOverlaps(graze(box), wires);
    if (coveredWires > 0) cost += COSTS.wire + coveredWires;
    if (cost >= best.cost) continue;
    if (crossesText(withLeader(box))) cost += isAllowed(box, true) ? COSTS.noLeader : Infinity;
    if (otherLinks.some(({ segment }) => findCrossing(line, segment) !== null)) cost += COSTS.crossing;
    if (cost < best.cost) best = { box, cost };
  }
  return crossesText(withLeader(best.box)) ? best.box : withLeader(best.box);
}

const getNodeGap = (node: NodePlace, box: Box) => getGap(node, getNearestPoint(box, node.at));

/** Returns the point of a node's edge that faces a box. */
function getEdgePoint(node: NodePlace, box: Box): Point {
  const nearest = getNearestPoint(box, node.at);
  return move(nearest, getDirection([nearest, node.at]), getNodeGap(node, box));
}

/** Finds free space for a box beside a node. It is never nearer to another node, which it would seem to be about. */
export function placeBesideNode(
  model: StageModel,
  taken: readonly PlacedBox[],
  place: NodePlace,
  size: Point,
) {
  const own = model.nodes.find((node) => node.place === place);
  const ownTexts = listTextBoxes(model.marks.filter(({ node }) => node === own?.id));
  const touchesOther = (at: Point) =>
    model.nodes.some((other) => other.place !== place && getNodeGap(other.place, { at, size }) < NODE_MARGIN);
  return findPlace(model, taken, size, {
    at: place.at,
    usualPlaces: sort(listNodePlaces(place, size), touchesOther),
    getAnchor: (box) => (getNodeGap(place, box) > MAX_TOUCHING_GAP ? getEdgePoint(place, box) : undefined),
    isAllowed(box, isLoose) {
      const isTied = !isLoose || ownTexts.some((text) => getBoxGap(box, text) <= MAX_TOUCHING_GAP);
      const minGap = getNodeGap(place, box) + (isTied ? 0 : NODE_MARGIN);
      return model.nodes.every((other) => other.place === place || minGap < getNodeGap(other.place, box));
    },
  });
}

const getPointGap = (box: Box, point: Point) => getDistance(point, getNearestPoint(box, point));

function createTags(model: StageModel): readonly Tag[] {
  const { nodes, links, cracks, sharedLoss } = model;
  const tags: Tag[] = [];
  for (const { id, tag, place } of nodes) {
    if (!tag) continue;
    const box = placeBesideNode(model, tags, place, measureFlag(tag.text, tag.look));
    const isTied = box.leader !== undefined || getNodeGap(place, box) <= MAX_TOUCHING_GAP;
    tags.push({ ...tag, ...box, node: id, pin: isTied ? getEdgePoint(place, box) : undefined });
  }
  for (const crack of cracks) {
    const text = CRACK_TEXTS[crack.phase];
    const look = crack.phase === 'present' ? 'button' : 'plain';
    const size = look === 'button' ? measureTag(text) : measureFlag(text, look);
    const corners = listZigzagPoints(crack.line);
    const place = findPlace(model, tags, size, {
      at: interpolate(crack.line, 0.5),
      crack,
      usualPlaces: listCrackPlaces(crack, size),
      getAnchor(box) {
        const nearest = least(corners, (point) => getPointGap(box, point)) as Point;
        return getPointGap(box, nearest) > CRACK_WIDTH / 2 ? nearest : undefined;
      },
    });
    tags.push({ text, look, crack, ...place });
  }
  for (const link of links.filter((link) => link.tag && isShown(link))) {
    const look = link.delayUs > 0 || link.isLossy ? 'link fault' : 'plain';
    // One fault needs one tag. Their colour shows which links share it.
    if (link.delayUs > 0 && tags.some(({ text }) => text === link.tag)) continue;
    const size = measureFlag(link.tag, look);
    const onLink = [0.5, 0.3, 0.7].map((share) => getCurvePoint(link.segment, link.bend, share));
    const place = findPlace(model, tags, size, {
      at: onLink[0] as Point,
      usualPlaces: listLinkPlaces(link, size, model),
      getAnchor: (box) => least(onLink, (point) => getDistance(point, box.at)),
    });
    tags.push({ text: link.tag, look, ...place });
  }
  if (sharedLoss > 0) {
    const text = formatLoss(sharedLoss);
    const [width, height] = model.size;
    const place = findPlace(model, tags, measureFlag(text, 'link fault'), {
      at: [width / 2, height / 2],
      usualPlaces: cross([0, height], [0.5, 0, 1, 0.25, 0.75], (y, x): Point => [x * width, y]),
    });
    tags.push({ text, look: 'link fault', ...place });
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
