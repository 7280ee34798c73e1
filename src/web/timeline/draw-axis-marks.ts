/** Draws a run's marks on the axis, where the lanes are hidden. Lengths are in the units of `draw-lanes.ts`. */

import { sort } from 'd3-array';
import type { LaneDiagram } from '#/course/puzzles/lane-diagram';
import { clamp } from '#/web/drawing/geometry';
import { type Box, getOverlap } from '#/web/drawing/place-labels';
import { path, type Shape } from '#/web/drawing/shapes';
import { AXIS_HEIGHT } from './draw-axis';
import { drawMarkDot, drawMarkLabel, getX, type LaneLayout, measureLabel, type Plot } from './draw-lanes';

/** From the axis to the middle of each line of labels. Both fit into the empty row of faults. */
const LINE_OFFSETS = [25, 12];
const MAX_LABELS = 3;

/**
 * Labels the harm, and then the marks that come nearest before it. Without harm, it starts from the last mark.
 * @param plot Its `height` is that of the whole timeline.
 * @param end Where playback ends.
 * @param hasLabels False if faults take the row above the axis.
 */
export function layOutAxisMarks(
  { lanes, marks }: LaneDiagram,
  plot: Plot,
  end: number,
  hasLabels: boolean,
): Pick<LaneLayout, 'labels' | 'draw'> {
  const { axis, right, height } = plot;
  const y = height - AXIS_HEIGHT + 2;
  const shown = marks.filter(({ at }) => axis.from <= at && at <= Math.min(end, axis.to));
  const harm = shown.find(({ tone }) => tone === 'harm');
  const harmAt = harm?.at ?? end;
  const ranked = sort(
    shown,
    (mark) => mark !== harm,
    ({ at }) => at > harmAt,
    ({ at }) => Math.abs(harmAt - at),
  );
  const labels: { text: string; box: Box }[] = [];
  const stems: Box[] = [];
  const timed = ranked.map(({ lane, at, label, tone }): { at: number; shapes: Shape[] } => {
    const [x, text] = [getX(plot, at), `${lanes[lane]} · ${label}`];
    const size = measureLabel(text);
    const taken = [...labels.map(({ box }) => box), ...stems];
    // A label stands above its dot, and its stem may cross no other label.
    const place = LINE_OFFSETS.flatMap((offset) =>
      [0, -1, 1].map((side): [Box, Box] => [
        {
          at: [clamp(x + side * (size[0] / 2 - 4), size[0] / 2, right + 14 - size[0] / 2), y - offset],
          size: [size[0] + 6, 13],
        },
        { at: [x, y - (offset - 7) / 2], size: [1, offset - 7] },
      ]),
    ).find((boxes) => boxes.every((box) => taken.every((other) => getOverlap(box, other) === 0)));
    const dot = drawMarkDot([x, y], tone);
    if (!hasLabels) return { at, shapes: [dot] };
    // A dot without a label would seem to belong to the label above it.
    if (!place || labels.length >= MAX_LABELS) return { at, shapes: [] };
    const [box, stem] = place;
    labels.push({ text, box });
    stems.push(stem);
    const line = path(`M${x} ${y}v${-stem.size[1]}`, { stroke: '--ink-3', width: 1 });
    return { at, shapes: [line, ...drawMarkLabel(text, box.at, tone), dot] };
  });
  // The harm's dot lies on top.
  return {
    labels,
    draw: (until) => timed.toReversed().flatMap(({ at, shapes }) => (at <= until ? shapes : [])),
  };
}
