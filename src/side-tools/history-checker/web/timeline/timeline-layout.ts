/** Pure layout functions for the editor's timeline, in CSS pixels from its top left corner. */

import { max } from 'd3-array';
import { listTicks, roundStepUp } from '#/course/ticks';
import { isOpen } from '#/engine/checkers';
import { monoTextWidth, textWidth } from '#/engine/text-metrics';
import { type Draft, type DraftOperation, getTimeSpan } from '../editor/draft';
import { formatLabel } from '../editor/format-operation';

/** The mapping from history time to x coordinates. */
export interface AxisScale {
  /** The width of the lane labels. */
  readonly labelWidth: number;
  /** The time at the left edge. */
  readonly from: number;
  /** Pixels per unit of time. */
  readonly scale: number;
  /** The minimum width, which is that of the scroll container. */
  readonly width: number;
}

export interface Lane {
  readonly process: string;
  readonly top: number;
  readonly height: number;
  /** The y coordinate of the lane's centre line. */
  readonly y: number;
}

export interface Bar {
  readonly op: DraftOperation;
  readonly x1: number;
  /** The right edge of the timeline, for a pending operation. */
  readonly x2: number;
  readonly y: number;
  readonly isOpen: boolean;
  readonly text: string;
  /** The label's position, or null if there is no space for it. */
  readonly label: { readonly x: number; readonly place: 'inside' | 'above' } | null;
}

export interface TimelineLayout {
  readonly lanes: readonly Lane[];
  /** Sorted by start time. */
  readonly bars: readonly Bar[];
  readonly width: number;
  readonly height: number;
}

/** Longer process names are truncated. */
export const MAX_NAME_LENGTH = 10;
export const BAR_HEIGHT = 28;
/** Space above a bar for its label, and below it for verdict annotations. */
const SPACE_ABOVE = 20;
const SPACE_BELOW = 20;
const LANE_PADDING = 4;
export const AXIS_HEIGHT = 26;
const RIGHT_MARGIN = 110;
/** Keeps a history of short operations that are far apart within what a browser can scroll. */
const MAX_PLOT_WIDTH = 10_000_000;
const PLOT_PADDING = 10;
/** Padding between a label and the ends of its bar. */
const LABEL_PADDING = 6;
const MIN_TICK_DISTANCE = 72;
const MAX_TICKS = 200;

/** The size of the monospace label font. */
export const FONT_SIZE = 13;
export const measureLabel = (text: string): number => monoTextWidth(text, FONT_SIZE) + 1;
const NAME_FONT_SIZE = 14;
const MIN_NAME_WIDTH = 17;

const median = (numbers: readonly number[]): number =>
  [...numbers].sort((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? 0;

/** Fits the whole history if its labels stay readable, and otherwise as much as possible. */
export function fitView(draft: Draft, width: number): AxisScale {
  const { from: first, to: last } = getTimeSpan(draft.operations);
  const from = first >= 0 && first <= last - first ? 0 : first - (last - first) * 0.05;
  const nameWidth = max(draft.processes, (name) =>
    textWidth(name.slice(0, MAX_NAME_LENGTH), NAME_FONT_SIZE, true),
  );
  const labelWidth = 22 + Math.ceil(Math.max(MIN_NAME_WIDTH, nameWidth ?? 0));
  const plotWidth = Math.max(120, width - labelWidth - PLOT_PADDING - RIGHT_MARGIN);
  const fitScale = plotWidth / Math.max(last - from, Number.EPSILON * Math.abs(last), 1e-6);
  const lengths = draft.operations.flatMap(({ start, end }) => (end === null ? [] : [end - start]));
  const medianLength = median(lengths);
  const labelWidths = draft.operations
    .slice(0, 200)
    .map((op) => measureLabel(formatLabel(op, draft.object)) + 2 * LABEL_PADDING);
  const readableScale =
    medianLength > 0 ? Math.min(90, Math.max(44, median(labelWidths))) / medianLength : fitScale;
  // An empty draft gets a fixed scale, and a small one is not stretched too far.
  const maxScale = (fitScale * MAX_PLOT_WIDTH) / plotWidth;
  const scale = draft.operations.length === 0 ? 32 : Math.max(fitScale, Math.min(readableScale, maxScale));
  return { labelWidth, from, scale: Math.min(scale, medianLength > 0 ? 260 / medianLength : scale), width };
}

export const timeToX = (view: AxisScale, at: number): number =>
  view.labelWidth + PLOT_PADDING + (at - view.from) * view.scale;
export const xToTime = (view: AxisScale, x: number): number =>
  view.from + (x - view.labelWidth - PLOT_PADDING) / view.scale;

/** Returns how far an arrow key moves an operation: a visible distance, and an integer if all times are. */
export function getKeyboardStep(draft: Draft, view: AxisScale): number {
  const step = roundStepUp(6 / view.scale);
  const isInteger = draft.operations.every(
    ({ start, end }) => Number.isInteger(start) && (end === null || Number.isInteger(end)),
  );
  return isInteger ? Math.max(1, step) : step;
}

/** Assigns rows within a lane. There are several only if an imported process has overlapping operations. */
function assignRows(lane: readonly DraftOperation[]): { rows: number[]; count: number } {
  const rowEnds: number[] = [];
  const rows = lane.map(({ start, end }, index) => {
    const freeRow = rowEnds.findIndex((until) => until <= start);
    const row = freeRow < 0 ? rowEnds.length : freeRow;
    const next = lane[index + 1];
    // A pending operation occupies its row until the process's next operation.
    rowEnds[row] = end ?? (next ? next.start : Number.POSITIVE_INFINITY);
    return row;
  });
  return { rows, count: Math.max(1, rowEnds.length) };
}

export function layoutTimeline(draft: Draft, view: AxisScale): TimelineLayout {
  const lanes: Lane[] = [];
  const bars: Bar[] = [];
  const { to } = getTimeSpan(draft.operations);
  const width = Math.max(
    view.width,
    Math.ceil(Math.max(timeToX(view, to), view.labelWidth + PLOT_PADDING) + RIGHT_MARGIN),
  );
  const byProcess = new Map<string, DraftOperation[]>(draft.processes.map((process) => [process, []]));
  for (const op of [...draft.operations].sort((a, b) => a.start - b.start))
    byProcess.get(op.process)?.push(op);
  let top = LANE_PADDING;
  for (const [process, lane] of byProcess) {
    const { rows, count } = assignRows(lane);
    const height =
      SPACE_ABOVE + count * BAR_HEIGHT + (count - 1) * (SPACE_ABOVE + 2) + SPACE_BELOW + LANE_PADDING;
    lanes.push({ process, top, height, y: top + SPACE_ABOVE + BAR_HEIGHT / 2 });
    const labelEnds: number[] = [];
    lane.forEach((op, index) => {
      const row = rows[index] ?? 0;
      const x1 = timeToX(view, op.start);
      const until =
        op.end ?? lane.find((_, otherIndex) => otherIndex > index && rows[otherIndex] === row)?.start;
      const x2 = until === undefined ? width : Math.max(x1 + 4, timeToX(view, until));
      const text = formatLabel(op, draft.object);
      const labelSize = measureLabel(text);
      let label: Bar['label'] = null;
      if (labelSize + 2 * LABEL_PADDING <= x2 - x1) {
        const isCentred = op.end !== null && x2 - x1 < 300;
        label = { x: isCentred ? (x1 + x2 - labelSize) / 2 : x1 + PLOT_PADDING, place: 'inside' };
      } else if ((labelEnds[row] ?? Number.NEGATIVE_INFINITY) <= x1) {
        label = { x: x1, place: 'above' };
        labelEnds[row] = x1 + labelSize + PLOT_PADDING;
      }
      const y = top + SPACE_ABOVE + row * (BAR_HEIGHT + SPACE_ABOVE + 2);
      bars.push({ op, x1, x2, y, isOpen: isOpen(op), text, label });
    });
    top += height;
  }
  bars.sort((a, b) => a.op.start - b.op.start || a.y - b.y);
  return { lanes, bars, width, height: top + AXIS_HEIGHT };
}

export interface Viewport {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export function isVisible(bar: Bar, { left, right, top, bottom }: Viewport): boolean {
  return (
    bar.x1 <= right &&
    bar.x2 >= left &&
    bar.y - SPACE_ABOVE <= bottom &&
    bar.y + BAR_HEIGHT + SPACE_BELOW >= top
  );
}

/** Returns round tick times within the viewport, spaced to fit their labels. */
export function getTicks(view: AxisScale, { left, right }: Viewport, width: number): readonly number[] {
  const first = xToTime(view, Math.max(left, view.labelWidth));
  const last = xToTime(view, Math.min(right, width - 12));
  const minStep = Math.max(MIN_TICK_DISTANCE / view.scale, (last - first) / (MAX_TICKS - 1));
  return listTicks(first, last, roundStepUp(minStep));
}

/** Returns the lane at or nearest to `y`. */
export function findLaneAt(lanes: readonly Lane[], y: number): Lane | undefined {
  return lanes.find(({ top, height }) => y < top + height) ?? lanes.at(-1);
}
