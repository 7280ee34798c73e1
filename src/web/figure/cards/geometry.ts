/** Boxes and polylines, in CSS pixels. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** `x` and `y` are the top left corner. */
export interface Box extends Point, Size {}

export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

/** Rounds to a tenth, which keeps the markup short. */
export const round = (value: number): number => Math.round(value * 10) / 10;

export const getDistance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

export const getCenter = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export const centerBox = ({ x, y }: Point, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

export const inflate = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

export const getCorners = ({ x, y, width, height }: Box): readonly Point[] => [
  { x, y },
  { x: x + width, y },
  { x: x + width, y: y + height },
  { x, y: y + height },
];

export function getOverlapArea(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return width > 0 && height > 0 ? width * height : 0;
}

export function sumOverlaps(box: Box, others: readonly Box[]): number {
  let sum = 0;
  for (const other of others) sum += getOverlapArea(box, other);
  return sum;
}

/** Moves a box the shortest way into an area that starts at the origin. */
export const moveInside = ({ x, y, width, height }: Box, area: Size): Box => ({
  x: clamp(x, 2, area.width - width - 2),
  y: clamp(y, 2, area.height - height - 2),
  width,
  height,
});

export const interpolate = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

/** Returns where a segment enters and leaves a box, as shares of its length, or null (Liang–Barsky). */
export function clipSegment(a: Point, b: Point, box: Box): readonly [number, number] | null {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const left = box.x - a.x;
  const right = box.x + box.width - a.x;
  const top = box.y - a.y;
  const bottom = box.y + box.height - a.y;
  if ((dx === 0 && (left >= 0 || right <= 0)) || (dy === 0 && (top >= 0 || bottom <= 0))) return null;
  // Along an axis on which the segment doesn't move, the quotients are infinite and set no limit.
  const enter = Math.max(0, Math.min(left / dx, right / dx), Math.min(top / dy, bottom / dy));
  const leave = Math.min(1, Math.max(left / dx, right / dx), Math.max(top / dy, bottom / dy));
  return enter < leave ? [enter, leave] : null;
}

export const getSegments = (points: readonly Point[]): readonly (readonly [Point, Point])[] =>
  points.slice(1).map((point, i) => [points[i] as Point, point]);

export const getLength = (points: readonly Point[]): number =>
  getSegments(points).reduce((sum, [a, b]) => sum + getDistance(a, b), 0);

/** Returns the point at a distance along a polyline, and the unit vector of its direction there. */
export function getPointAt(
  points: readonly Point[],
  distance: number,
): Point & { readonly direction: Point } {
  let remaining = Math.max(0, distance);
  for (let i = 1; i < points.length; i++) {
    const a = points[i - 1] as Point;
    const b = points[i] as Point;
    const length = getDistance(a, b) || 1;
    if (remaining <= length || i === points.length - 1) {
      const { x, y } = interpolate(a, b, Math.min(1, remaining / length));
      return { x, y, direction: { x: (b.x - a.x) / length, y: (b.y - a.y) / length } };
    }
    remaining -= length;
  }
  throw new Error('A polyline needs two points.');
}

export const formatPoint = ({ x, y }: Point): string => `${round(x)} ${round(y)}`;

/** Returns SVG path data for a polyline with rounded corners. */
export function toPath(points: readonly Point[], radius = 0): string {
  return points
    .map((point, i) => {
      const [before, after] = [points[i - 1], points[i + 1]];
      if (!before || !after || radius === 0) return `${before ? 'L' : 'M'}${formatPoint(point)}`;
      const towards = (other: Point) =>
        formatPoint(interpolate(point, other, Math.min(0.5, radius / (getDistance(point, other) || 1))));
      return `L${towards(before)}Q${formatPoint(point)} ${towards(after)}`;
    })
    .join('');
}

export function minBy<T>(items: readonly T[], getCost: (item: T) => number): T | undefined {
  let best: T | undefined;
  let lowestCost = Number.POSITIVE_INFINITY;
  for (const item of items) {
    const cost = getCost(item);
    if (cost < lowestCost) [best, lowestCost] = [item, cost];
  }
  return best;
}
