/** Draws the axis with its ticks and the playhead, in the units of `draw-lanes.ts`. */

import { boxPath, group, path, polylinePath, type Shape } from '#/web/drawing/shapes';
import { textWidth } from '#/web/drawing/text-metrics';
import { formatValue, listTicks } from './axis';
import { drawText, FONT_SIZE, getX, type Plot } from './draw-lanes';

/** Must match `Timeline.module.css`. */
export const AXIS_HEIGHT = 2 * FONT_SIZE;
const TICK_DISTANCE = 95;
const KNOB_WIDTH = 30;

const KNOB = [
  path(boxPath([0, 0], KNOB_WIDTH, 19, 10), { fill: '--ink' }),
  path('M-4-4l-4 4 4 4M4-4l4 4-4 4', { stroke: '--surface', width: 1.75 }),
];

/** @param plot Its `height` is that of the whole timeline, at whose bottom the axis is. */
export function drawAxis(plot: Plot, now: number): Shape[] {
  const { axis, left, right, height } = plot;
  const [top, middle] = [height - AXIS_HEIGHT + 2, height - AXIS_HEIGHT / 2 + 1];
  const headX = Math.max(left, Math.min(right, getX(plot, now)));
  const ticks = listTicks(axis, (right - left) / TICK_DISTANCE).flatMap((value) => {
    const text = value === axis.from ? '0' : formatValue(axis, value);
    const [x, reach] = [getX(plot, value), textWidth(text, FONT_SIZE) / 2];
    const hasRoom = Math.abs(x - headX) > reach + KNOB_WIDTH / 2 && x + reach < right + KNOB_WIDTH / 2;
    return [
      path(`M${x} ${top}v3`, { stroke: '--edge', width: 1 }),
      ...(hasRoom ? [drawText(text, [x, middle], '--ink-2', false)] : []),
    ];
  });
  return [
    path(
      polylinePath([
        [left, top],
        [right, top],
      ]),
      { stroke: '--rule', width: 1.5 },
    ),
    path(
      polylinePath([
        [left, top],
        [headX, top],
      ]),
      { stroke: '--ink-2', width: 2 },
    ),
    ...ticks,
    path(`M${headX} 3V${top}`, { stroke: '--ink', width: 1, opacity: 0.7 }),
    group([headX, middle - 1], KNOB),
  ];
}
