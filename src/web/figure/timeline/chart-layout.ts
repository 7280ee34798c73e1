/** Lays out a `TimeChart` in a pane of the timeline. Positions are CSS pixels. */

import { max, pairs, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Command } from '#/engine/sim';
import { groupDigits } from '#/engine/text';
import type { Pane } from './lane-layout';
import {
  type Box,
  boxesOverlap,
  getLabelBox,
  type LabelCandidate,
  type LabelPosition,
  type Placed,
  placeLabels,
  type Segment,
  type Tone,
} from './place-labels';
import type { TimeChart, TimeSeries } from './time-chart';
import { clamp, getClampedX, roundToTenth } from './viewport';

type ChartLabel = Placed<LabelCandidate & { readonly tone: Tone }>;

export interface TimeChartLayout {
  readonly ticks: readonly { readonly y: number; readonly text: string }[];
  readonly paths: readonly (TimeSeries & { readonly d: string })[];
  readonly bands: readonly (Box & { readonly entry: number; readonly tone: Tone })[];
  /** The title and the names of the faults. */
  readonly captions: readonly ChartLabel[];
  /** Labels each series with its value at `chart.times[index]`, or with the exact value at `now` if it has one. */
  readonly getValueLabels: (index: number, now?: number) => readonly ChartLabel[];
}

/** The row above the plot, for the title and the names of faults. */
export const CAPTION_HEIGHT = 22;

const getStackHeight = (series: readonly TimeSeries[], index: number): number =>
  sum(series, ({ values }) => values[index]);

const getFaultTone = ({ verb }: Command): Tone =>
  verb === 'repair' ? 'teal' : verb === 'cut' ? 'plum' : verb === 'crash' ? 'slate' : 'amber';

export function getChartMax({ mark, times, series }: TimeChart): number {
  const highest =
    mark === 'bar'
      ? max(times, (_, i) => getStackHeight(series, i))
      : max(series, ({ values }) => max(values, (value) => value));
  return Math.max(1, highest ?? 1);
}

/** Swaps the rows of labels on the same side of the cursor, so that they are in the order of their lines. */
function orderLabels(labels: readonly (ChartLabel & { anchorY: number })[], captions: readonly Box[]) {
  const ordered = labels.map((label) => {
    const column = labels.filter(({ anchor }) => anchor === label.anchor);
    const rank = column.toSorted((a, b) => a.anchorY - b.anchorY || a.y - b.y).indexOf(label);
    return { ...label, y: column.map(({ y }) => y).sort((a, b) => a - b)[rank] ?? label.y };
  });
  const hitsCaption = ordered.some((label) => captions.some((box) => boxesOverlap(getLabelBox(label), box)));
  return hitsCaption ? labels : ordered;
}

/** @param maxValue The y-axis reaches at least this high. */
export function layoutTimeChart(chart: TimeChart, pane: Pane, maxValue: number): TimeChartLayout {
  const { viewport, top, bottom } = pane;
  const { times, series, mark } = chart;
  const scale = scaleLinear([0, maxValue], [bottom - 2, top + CAPTION_HEIGHT]).nice(4);
  const y = (value: number) => roundToTenth(scale(value));
  const xs = times.map(viewport.x);
  const barWidth = (xs[1] ?? 0) - (xs[0] ?? 0) || (xs[0] ?? 0) - viewport.x(0);
  const getBase = (s: number, i: number) => (mark === 'bar' ? getStackHeight(series.slice(0, s), i) : 0);

  const paths = series.map((one, s) => {
    const commands = xs.map((x, i) => {
      const value = one.values[i] ?? null;
      if (value === null) return '';
      // The first value covers the time since the start of the run.
      if (mark === 'line' && i === 0) return `M${viewport.x(0)} ${y(value)}H${x}`;
      if (mark === 'line') return `${(one.values[i - 1] ?? null) === null ? 'M' : 'L'}${x} ${y(value)}`;
      const [base, width] = [getBase(s, i), roundToTenth(Math.max(3, barWidth))];
      return value > 0 ? `M${x} ${y(base)}V${y(base + value)}h${-width}V${y(base)}z` : '';
    });
    return { ...one, d: commands.join('') };
  });

  const faults = chart.faults.filter(({ at, to }) => at <= viewport.to && to >= viewport.from);
  const bands = faults.map(({ entry, at, to, command }) => {
    const x = getClampedX(viewport, at);
    const width = Math.max(1.5, getClampedX(viewport, Math.min(to, viewport.to)) - x);
    return {
      entry,
      tone: getFaultTone(command),
      x,
      y: top,
      width: roundToTenth(width),
      height: bottom - top,
    };
  });

  const area = { x: viewport.left, y: top, width: viewport.width - viewport.left, height: bottom - top };
  const captionY = top + 9;
  const captions = placeLabels(
    [
      ...faults
        .filter(({ label }, i) => faults.findIndex((other) => other.label === label) === i)
        .map(({ label: text, at, to, command }) => ({
          tone: getFaultTone(command),
          priority: 1,
          positions: [captionY, captionY + 16].flatMap((labelY): LabelPosition[] => [
            { text, x: getClampedX(viewport, at) + 6, y: labelY, anchor: 'start' },
            { text, x: getClampedX(viewport, Math.min(to, viewport.to)) - 6, y: labelY, anchor: 'end' },
          ]),
        })),
      {
        tone: 'ink' as const,
        // Lines are also named by their value labels, so their title can give way.
        priority: mark === 'bar' ? 2 : 0,
        positions: [
          { text: chart.title, x: viewport.left + 6, y: captionY, anchor: 'start' },
          { text: chart.title, x: viewport.right - 6, y: captionY, anchor: 'end' },
        ] satisfies LabelPosition[],
      },
    ],
    area,
  );

  const lines = series.flatMap(({ values }) =>
    pairs(xs).flatMap(([x1, x2], i): Segment[] => {
      const [a = null, b = null] = [values[i], values[i + 1]];
      return mark === 'bar' || a === null || b === null ? [] : [[x1, y(a), x2, y(b)]];
    }),
  );

  function getValueLabels(index: number, now?: number): readonly ChartLabel[] {
    // Bars come in bursts, so their labels describe the latest one.
    const i =
      mark === 'bar' ? times.findLastIndex((_, k) => k <= index && getStackHeight(series, k) > 0) : index;
    const x = clamp(xs[index] ?? 0, viewport.left, viewport.right);
    const candidates = series.flatMap(({ name, tone, values, getValue }, s) => {
      const value = getValue && now !== undefined ? getValue(now) : (values[i] ?? null);
      if (value === null || (mark === 'bar' && value === 0)) return [];
      const text = `${name}: ${chart.format(value)}`;
      const anchorY = y(mark === 'bar' ? getBase(s, i) + value / 2 : value);
      const sides = [
        { x: x - 7, anchor: 'end' },
        { x: x + 14, anchor: 'start' },
      ] as const;
      const offsets = mark === 'bar' ? [0, -8, -16, -30] : [-12, 12, -20, 20, -28, 28, -42, 42];
      const positions = offsets.flatMap((offset) =>
        (mark === 'bar' ? sides.toReversed() : sides).map((side) => ({ ...side, text, y: anchorY + offset })),
      );
      return [{ tone, priority: -value, positions, anchorY }];
    });
    const boxes = captions.map(getLabelBox);
    return orderLabels(placeLabels(candidates, area, { boxes, lines }), boxes);
  }

  const tickValues = times.length === 0 ? [] : scale.ticks(bottom - top < 110 ? 2 : 3);
  const ticks = tickValues.map((value) => ({ y: y(value), text: groupDigits(String(value)) }));
  return { ticks, paths, bands, captions, getValueLabels };
}
