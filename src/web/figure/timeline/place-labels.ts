/** Greedy label placement. Positions are CSS pixels. */

import { textWidth } from '#/web/drawing/text-metrics';
import { FONT_SIZE, roundToTenth } from './viewport';

export type Tone = 'ink' | 'slate' | 'teal' | 'blue' | 'plum' | 'amber' | 'vermilion';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export type Segment = readonly [x1: number, y1: number, x2: number, y2: number];

export interface LabelPosition {
  readonly text: string;
  readonly x: number;
  /** The vertical centre of the text. */
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
}

export interface LabelCandidate {
  /** Labels with a higher priority are placed first. */
  readonly priority: number;
  /** In order of preference. */
  readonly positions: readonly LabelPosition[];
  /** If true, the label is omitted rather than drawn across a line. */
  readonly isSecondary?: boolean;
  /** True for a label on an opaque box, which hides the obstacles behind it. */
  readonly isInBox?: boolean;
}

export type Placed<Candidate> = Omit<Candidate, 'positions'> & LabelPosition;

const LABEL_HEIGHT = 14;
const LABEL_PADDING = 2;

export const measureLabel = (text: string): number => textWidth(text, FONT_SIZE, true);

export function getLabelBox({ text, x, y, anchor }: LabelPosition): Box {
  const width = measureLabel(text);
  const start = x - { start: 0, middle: width / 2, end: width }[anchor];
  return {
    x: start - LABEL_PADDING,
    y: y - LABEL_HEIGHT / 2,
    width: width + 2 * LABEL_PADDING,
    height: LABEL_HEIGHT,
  };
}

export const boxesOverlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

export const containsBox = (outer: Box, inner: Box): boolean =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.width <= outer.x + outer.width &&
  inner.y + inner.height <= outer.y + outer.height;

/** Tests a segment with `x1 <= x2` against a box. */
function crossesBox([x1, y1, x2, y2]: Segment, { x, y, width, height }: Box): boolean {
  const [from, to] = [Math.max(x1, x), Math.min(x2, x + width)];
  if (from > to) return false;
  const slope = (y2 - y1) / (x2 - x1);
  const [a, b] = x1 === x2 ? [y1, y2] : [y1 + slope * (from - x1), y1 + slope * (to - x1)];
  return Math.min(a, b) < y + height && Math.max(a, b) > y;
}

interface Obstacles {
  /** No label may cover these. */
  readonly boxes?: readonly Box[];
  /** Labels avoid these if they can. Each runs from left to right. */
  readonly lines?: readonly Segment[];
}

/**
 * Gives each label the free position inside `area` that crosses the fewest lines. Labels never overlap: one
 * that has no free position is omitted.
 */
export function placeLabels<Candidate extends LabelCandidate>(
  candidates: readonly Candidate[],
  area: Box,
  { boxes = [], lines = [] }: Obstacles = {},
): Placed<Candidate>[] {
  const occupied: Box[] = [];
  const placed: Placed<Candidate>[] = [];
  for (const { positions, ...label } of candidates.toSorted((a, b) => b.priority - a.priority)) {
    let best: { position: LabelPosition; box: Box } | null = null;
    let minCrossings = label.isSecondary ? 1 : Number.POSITIVE_INFINITY;
    const blocked = label.isInBox ? occupied : [...boxes, ...occupied];
    for (const position of positions) {
      const box = getLabelBox(position);
      if (!containsBox(area, box) || blocked.some((other) => boxesOverlap(box, other))) continue;
      const crossings = lines.filter((line) => crossesBox(line, box)).length;
      if (crossings >= minCrossings) continue;
      best = { position, box };
      minCrossings = crossings;
      if (crossings === 0) break;
    }
    if (!best) continue;
    occupied.push(best.box);
    const { position } = best;
    placed.push({ ...label, ...position, x: roundToTenth(position.x), y: roundToTenth(position.y) });
  }
  return placed;
}
