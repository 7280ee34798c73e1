/** Finds the lines that show a partition. They follow from the cut links alone, so a share link draws the same. */

import type { NodePlace, Point } from '#/engine/contracts';
import {
  clamp,
  dot,
  findCrossing,
  getDirection,
  getDistanceToSegment,
  getNormal,
  interpolate,
  move,
  type Segment,
  subtract,
} from '#/web/drawing/geometry';

/** How far a crack reaches past its outermost links. */
const OVERHANG = 36;
/** A crack through few links is made this long, to look like a wall. */
const MIN_LENGTH = 130;
/** A crack that ended nearer to an intact link would seem to cut it, or to stop the messages beside it. */
const LINK_CLEARANCE = 24;
/** How far a crack reaches to each side of a link, where there is no room for a longer one. */
const SHORT_REACH = { min: 10, max: 20 };
const ANGLE_COUNT = 36;
const MAX_USEFUL_CLEARANCE = 36;
const CLEARANCE_SAMPLES = 12;
const EDGE_MARGIN = 14;

interface Crossable {
  /** From the edge of one node to the edge of the other. */
  readonly segment: Segment;
  readonly isQuiet: boolean;
}

interface Surroundings {
  readonly intactLinks: readonly Crossable[];
  readonly places: readonly NodePlace[];
  readonly size: Point;
  /** How far traffic spreads to each side of a link. A crack reaches beyond it. */
  readonly trafficWidth: number;
}

/** Returns the distance from a node's edge to a point, which is negative inside the node. */
export function getGap({ at, size, shape }: NodePlace, point: Point): number {
  const [x, y] = subtract(point, at);
  if (shape === 'circle') return Math.hypot(x, y) - size[0] / 2;
  return Math.max(Math.abs(x) - size[0] / 2, Math.abs(y) - size[1] / 2);
}

const getDistanceToLinks = (point: Point, links: readonly Crossable[]): number =>
  Math.min(
    ...links.filter(({ isQuiet }) => !isQuiet).map(({ segment }) => getDistanceToSegment(point, segment)),
  );

/** Returns the best straight line that crosses all of `links`, and no node or visible intact link. */
function findLine(
  links: readonly Crossable[],
  { intactLinks, places, size, trafficWidth }: Surroundings,
  minLength = 0,
): Segment | null {
  let best: { line: Segment; score: number } | null = null;
  for (let i = 0; i < ANGLE_COUNT; i++) {
    const angle = (Math.PI * i) / ANGLE_COUNT;
    const across: Point = [Math.cos(angle), Math.sin(angle)];
    const along: Point = [-across[1], across[0]];
    const spans = links.map(({ segment }) => segment.map((end) => dot(end, across)));
    const low = Math.max(...spans.map((span) => Math.min(...span)));
    const high = Math.min(...spans.map((span) => Math.max(...span)));
    if (high - low < 1) continue;
    if (links.length === 1 && Math.abs(dot(getDirection(links[0]?.segment as Segment), across)) < 0.9)
      continue;
    const squareness = links.reduce(
      (sum, { segment }) => sum + Math.abs(dot(getDirection(segment), across)),
      0,
    );
    for (const share of minLength > 0 ? [0.5] : [0.5, 0.3, 0.7]) {
      const origin = move([0, 0], across, low + share * (high - low));
      const endless: Segment = [move(origin, along, -1e4), move(origin, along, 1e4)];
      const reach = links.map(({ segment }) =>
        dot(interpolate(segment, findCrossing(segment, endless) ?? 0.5), along),
      );
      const toEnd = (distance: number): Point => {
        const [x, y] = move(origin, along, distance);
        return [clamp(x, EDGE_MARGIN, size[0] - EDGE_MARGIN), clamp(y, EDGE_MARGIN, size[1] - EDGE_MARGIN)];
      };
      const [first, last] = [Math.min(...reach), Math.max(...reach)];
      const overhang = Math.max(OVERHANG, trafficWidth + OVERHANG / 2, (minLength - (last - first)) / 2);
      const line: Segment = [toEnd(first - overhang), toEnd(last + overhang)];
      const crossed = intactLinks.filter(({ segment }) => findCrossing(segment, line) !== null);
      const samples = Array.from({ length: CLEARANCE_SAMPLES + 1 }, (_, j) =>
        interpolate(line, j / CLEARANCE_SAMPLES),
      );
      const clearance = Math.min(...places.flatMap((place) => samples.map((point) => getGap(place, point))));
      if (
        clearance < (minLength > 0 ? MAX_USEFUL_CLEARANCE / 2 : 0) ||
        crossed.some(({ isQuiet }) => !isQuiet) ||
        line.some((end) => getDistanceToLinks(end, intactLinks) < LINK_CLEARANCE)
      )
        continue;
      const score =
        Math.min(clearance, MAX_USEFUL_CLEARANCE) +
        (60 * squareness) / links.length -
        15 * crossed.length -
        (share === 0.5 ? 0 : 20);
      if (!best || score > best.score + 0.01) best = { line, score };
    }
  }
  return best?.line ?? null;
}

/** Returns one crack through all links that were cut together, or else a short one across each visible link. */
export function findCracks<Link extends Crossable>(
  links: readonly Link[],
  surroundings: Surroundings,
): readonly { readonly line: Segment; readonly links: readonly Link[] }[] {
  const visible = links.filter(({ isQuiet }) => !isQuiet);
  const line =
    findLine(links, surroundings, MIN_LENGTH) ??
    findLine(links, surroundings) ??
    (visible.length > 0 ? findLine(visible, surroundings) : null);
  if (line) return [{ line, links }];
  return (visible.length > 0 ? visible : links).map((link) => {
    const [middle, normal] = [interpolate(link.segment, 0.5), getNormal(link.segment)];
    const hidden = links.filter(({ isQuiet }) => isQuiet && visible.length > 0);
    const reach = clamp(
      getDistanceToLinks(middle, surroundings.intactLinks) / 2,
      SHORT_REACH.min,
      SHORT_REACH.max,
    );
    return { line: [move(middle, normal, -reach), move(middle, normal, reach)], links: [link, ...hidden] };
  });
}
