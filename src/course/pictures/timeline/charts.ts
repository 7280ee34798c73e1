/** Samples the charts of a timeline from a run. */

import { type MeasureName, measures } from '#/engine/metrics/measures';
import { computeMeasure } from '#/engine/metrics/totals';
import { matchesPattern, type NodeId, type Pattern } from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import type { Tone } from '../computed-picture';
import type { PictureRun } from '../picture-run';
import type { TimelineLayout, TimelineSeries } from './drawing';

type SeriesOptions = {
  /** Needed if the chart has several series. */
  readonly label?: string;
  readonly tone: Tone;
} & (
  | /** A load measure, for the users or at one node. */
  { readonly measure: MeasureName; readonly node?: string }
  /** The number of matching events in each step. */
  | { readonly count: Pattern }
  /** Any fact of the run, at the end of each step. */
  | { readonly getValue: (run: PictureRun, atUs: number) => number | null }
);

export interface ChartOptions {
  readonly title: string;
  /** Follows the number on the axis. Defaults to the unit of a measure. */
  readonly unit?: string;
  readonly series: readonly SeriesOptions[];
}

const MEASURE_UNITS = {
  'per second': 'per second',
  share: '%',
  ms: 'ms',
  waiting: '',
  'per call': 'per call',
};

/** Returns one value for each step from `fromUs` to `untilUs`. */
export function sampleSeries(
  series: SeriesOptions,
  run: PictureRun,
  { fromUs, untilUs, stepUs }: { readonly fromUs: number; readonly untilUs: number; readonly stepUs: number },
): TimelineSeries {
  const getValue = createSampler(series, run);
  const values = Array.from({ length: Math.round((untilUs - fromUs) / stepUs) }, (_, i) => {
    const value = getValue(fromUs + i * stepUs, fromUs + (i + 1) * stepUs);
    return value === null ? null : Math.round(value * 100) / 100;
  });
  return { label: series.label ?? '', tone: series.tone, values };
}

function createSampler(
  series: SeriesOptions,
  run: PictureRun,
): (fromUs: number, untilUs: number) => number | null {
  if ('getValue' in series) return (_, untilUs) => series.getValue(run, untilUs);
  if ('count' in series) {
    const times = run
      .getEntries(series.count)
      .filter((entry) => matchesPattern(series.count, entry))
      .map(({ at }) => at);
    return (fromUs, untilUs) => times.filter((at) => at >= fromUs && at < untilUs).length;
  }
  const { metrics } = run.finished;
  if (!metrics) throw new Error('The protocol reports no load metrics.');
  return (fromUs, untilUs) => {
    if (fromUs % metrics.widthUs !== 0 || untilUs % metrics.widthUs !== 0)
      throw new Error(`A chart's start and step must be multiples of ${metrics.widthUs / 1000} ms.`);
    const value = computeMeasure(metrics, series.measure, fromUs, untilUs, series.node as NodeId | undefined);
    return value !== null && measures[series.measure].unit === 'share' ? 100 * value : value;
  };
}

/** Returns the top of a chart. It has no ticks, so it can end closer to its highest value than a round step would. */
function roundMaxUp(highest: number): number {
  for (let power = 1; ; power *= 10) {
    const max = [1, 2, 3, 4, 5, 6, 8].map((factor) => (factor * power) / 1000).find((top) => top >= highest);
    if (max !== undefined) return max;
  }
}

/** Returns a chart's scale, given its series in every frame. */
export function describeChart(
  { title, unit, series: [first] }: ChartOptions,
  samples: readonly TimelineSeries[],
): TimelineLayout['charts'][number] {
  const highest = samples.flatMap(({ values }) => values).reduce<number>((a, b) => Math.max(a, b ?? 0), 0);
  const max = roundMaxUp(highest || 1);
  const suffix = unit ?? (first && 'measure' in first ? MEASURE_UNITS[measures[first.measure].unit] : '');
  // Above a line that stays at zero, an arbitrary maximum would be read as its value.
  return { title, max, maxLabel: highest === 0 ? '' : `${formatNumber(max)} ${suffix}`.trim() };
}
