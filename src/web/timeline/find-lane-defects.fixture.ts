/** Finds what makes a lane diagram hard to read. It measures the painted shapes, and shares no geometry with the placer. */

import { range } from 'd3-array';
import type { LaneDiagram } from '#/course/puzzles/lane-diagram';
import type { Point } from '#/engine/contracts';
import type { Segment } from '#/web/drawing/geometry';
import { type Box, getOverlap, toBox } from '#/web/drawing/place-labels';
import type { Shape } from '#/web/drawing/shapes';
import type { LaneLayout, Plot } from './draw-lanes';

/** In the drawing's units. Lines are measured at points this far apart. */
const STEP = 1;
/** A line through this much of a cross seems to be crossed out. */
const CROSS_MIDDLE: Point = [5, 5];

const listPaths = (shapes: readonly Shape[]): Extract<Shape, { type: 'path' }>[] =>
  shapes.flatMap((shape) => {
    if (shape.type === 'group') return shape.at.some(Boolean) ? [] : listPaths(shape.shapes);
    return shape.type === 'path' ? shape : [];
  });

function parsePolyline(d: string): Segment[] {
  const numbers = d.slice(1).split(' ').map(Number);
  const getPoint = (i: number) => numbers.slice(i, i + 2) as unknown as Point;
  return range(0, numbers.length - 2, 2).map((i) => [getPoint(i), getPoint(i + 2)]);
}

/** Lists the distances from a box to points along a line. */
function listGaps({ at, size }: Box, [[x1, y1], [x2, y2]]: Segment): number[] {
  const count = Math.ceil(Math.hypot(x2 - x1, y2 - y1) / STEP) || 1;
  const gaps: number[] = [];
  for (let i = 0; i <= count; i++) {
    const dx = Math.max(0, Math.abs(x1 + ((x2 - x1) * i) / count - at[0]) - size[0] / 2);
    const dy = Math.max(0, Math.abs(y1 + ((y2 - y1) * i) / count - at[1]) - size[1] / 2);
    gaps.push(Math.sqrt(dx * dx + dy * dy));
  }
  return gaps;
}

/** @param reach Lines that are further away than this may be skipped. */
function getLeastGap(box: Box, lines: readonly Segment[], reach = Infinity): number {
  const isNear = (line: Segment, axis: 0 | 1) =>
    Math.abs(line[0][axis] + line[1][axis] - 2 * box.at[axis]) <=
    Math.abs(line[1][axis] - line[0][axis]) + box.size[axis] + 2 * reach;
  const near = lines.filter((line) => isNear(line, 0) && isNear(line, 1));
  return Math.min(...near.map((line) => Math.min(...listGaps(box, line))));
}

/** Lists the labels that are broken, hide something, or seem to belong to something else. */
export function findMisplacedLabels({ labels, arrows, drawEvents, drawProgress }: LaneLayout, plot: Plot) {
  const paths = listPaths([...drawProgress(Infinity, Infinity), ...drawEvents(Infinity)]);
  const bold = paths.filter(({ width }) => width === 2.5).flatMap(({ d }) => parsePolyline(d));
  const cuts = paths.filter(({ stroke }) => stroke === '--plum').flatMap(({ d }) => parsePolyline(d));
  const lines = arrows.filter(({ arrow }) => arrow.weight !== 'repeat').map(({ segment }) => segment);
  const marks = labels.flatMap(({ kind, owners }) => (kind === 'mark' ? owners : []));
  const crosses = arrows.flatMap(({ arrow: { fate }, segment: [, end] }): Segment[] =>
    fate === 'lost' || fate === 'receiver down' ? [[end, end]] : [],
  );
  const bounds = toBox([0, 0], [plot.right + 18, plot.height]);
  const placed = labels.flatMap(({ box, ...label }) => (box ? { ...label, box } : []));
  return placed.flatMap(({ text, kind, owners, box }, i) => {
    // A leader line is a part of its label.
    const ownGap = getLeastGap(box.leader ? { at: box.leader[1], size: [0, 0] } : box, owners);
    const isNearer = (others: readonly Segment[]) =>
      getLeastGap(
        box,
        others.filter((other) => !owners.includes(other)),
        ownGap,
      ) <
      ownGap - STEP / 2;
    const hidesOwn = (line: Segment) => {
      const gaps = listGaps(box, line);
      return gaps.filter((gap) => gap === 0).length > gaps.length / 3;
    };
    const defects = {
      'lacks a value': /undefined|\[object|\{/.test(text),
      'is outside': getOverlap(box, bounds) < box.size[0] * box.size[1] - 0.1,
      'covers a label': placed.slice(i + 1).some((other) => getOverlap(box, other.box) > 0.1),
      'is crossed by a leader line':
        getLeastGap(
          box,
          placed.flatMap((other) => (other.box !== box && other.box.leader ? [other.box.leader] : [])),
          0,
        ) === 0,
      'hides a bold arrow': getLeastGap(box, bold, 0) === 0,
      'hides a cut': getLeastGap(box, cuts, 0) === 0,
      'hides a third of its arrow': kind === 'arrow' && owners.some(hidesOwn),
      'is nearer to another arrow': kind === 'arrow' && isNearer(lines),
      'is nearer to another’s cross': kind === 'arrow' && isNearer(crosses),
      'is nearer to another mark': (kind === 'arrow' || kind === 'mark') && isNearer(marks),
    };
    return Object.entries(defects).flatMap(([defect, isFound]) => (isFound ? `“${text}” ${defect}` : []));
  });
}

/** Lists the crosses that lie on a message which arrives, so that it looks lost. Faint repeats don't count. */
export function findMisplacedCrosses({ arrows }: LaneLayout): string[] {
  const lost = arrows.filter(({ arrow: { fate } }) => fate === 'lost' || fate === 'receiver down');
  const others = arrows.filter((one) => !lost.includes(one) && one.arrow.weight !== 'repeat');
  return lost.flatMap(({ arrow, segment: [, at] }) =>
    others
      .filter(({ segment }) => getLeastGap({ at, size: CROSS_MIDDLE }, [segment], 0) === 0)
      .map((other) => `the cross of “${arrow.noun}” lies on “${other.arrow.noun}”`),
  );
}

/** Lists what a sentence may name, but has no label: any mark, and the words of bars and of deciding or lost messages. */
export function findMissingLabels({ labels, arrows }: LaneLayout, { bars }: LaneDiagram, { axis }: Plot) {
  const named = [
    ...bars.filter(({ from, to }) => from < axis.to && to > axis.from).map(({ label }) => ['bar', label]),
    ...arrows.flatMap(({ arrow: { token, noun, weight, fate } }) => {
      const isLost = fate === 'lost' || fate === 'receiver down';
      const words = token.text || token.glyph || (isLost && noun);
      return words && weight !== 'repeat' && (isLost || weight === 'deciding') ? [['arrow', words]] : [];
    }),
  ];
  const missing = [
    ...labels.filter(({ kind, box }) => kind === 'mark' && !box).map(({ text }) => ['mark', text]),
    ...named.filter(
      ([kind, text]) => !labels.some((one) => one.box && one.kind === kind && one.text === text),
    ),
  ];
  return [...new Set(missing.map(([kind, text]) => `“${text}” is missing from its ${kind}`))];
}
