/** Lays out a run under load as its scenario's first charts, with its fault shaded. */

import { max, range } from 'd3-array';
import type { Tone } from '#/course/pictures/computed-picture';
import type { LaneSource } from '#/course/pictures/timeline/lanes';
import { createLinearAxis, getTicks, roundUp } from '#/course/pictures/timeline/time-axis';
import type { Metrics } from '#/engine/metrics/buckets';
import { computeMeasure } from '#/engine/metrics/totals';
import { getLabels } from '#/engine/presentation/labels';
import type { FinishedRun } from '#/engine/runs/finished-run';
import { CHARTS, type ChartDefinition, formatChartNumber } from '#/web/figure/charts/chart-definitions';
import { getInitialCharts } from '#/web/figure/charts/initial-charts';
import { type ChartData, computeValue, getChartData } from '#/web/figure/charts/series';
import { findTriggers } from '#/web/figure/charts/triggers';
import { createDrawing, type TimelineDrawing } from './timeline-drawing';

/** More would show the noise of random arrivals. */
const MAX_STEPS = 40;
const TONES: readonly Tone[] = ['stored', 'ok', 'waiting', 'plain'];

function sampleChart(data: ChartData, chart: ChartDefinition, stepUs: number, untilUs: number) {
  const lines = chart.getLines(data.servers, data.callers).map((line) => {
    const values = range(0, untilUs, stepUs).map((us) => computeValue(data, chart, line, us, us + stepUs));
    return { label: line.name, values, peak: max(values, (value) => value ?? 0) ?? 0 };
  });
  const highest = max(lines, ({ peak }) => peak) ?? 0;
  // Among many lines, those that stay at zero would only fill the legend.
  const series = lines
    .filter(({ peak }) => lines.length <= 2 || peak > 0)
    .map((line, i) => ({ ...line, tone: TONES[i % TONES.length] as Tone }));
  const top = chart.max ?? roundUp(Math.max(highest, chart.softMax ?? 1), [1, 2, 3, 4, 5, 6, 8]);
  return { series, title: chart.title, max: top, maxLabel: `0 to ${formatChartNumber(top)} ${chart.unit}` };
}

export function drawLoad(
  { scenario, module }: LaneSource['runner'],
  end: FinishedRun,
  chartCount: number,
  faultLabel?: string,
): TimelineDrawing {
  const metrics = end.metrics as Metrics;
  const data = getChartData(metrics, end.view.at, scenario, computeMeasure);
  const stepUs = metrics.widthUs * Math.ceil(data.bucketCount / MAX_STEPS);
  const untilUs = stepUs * Math.ceil((data.edges.at(-1) ?? 0) / stepUs);
  const axis = createLinearAxis(0, untilUs, false);
  const charts = getInitialCharts(scenario)
    .slice(0, chartCount)
    .map((name) => sampleChart(data, CHARTS[name], stepUs, untilUs));
  const [fault, repair] = findTriggers(end.commands ?? [], { scenario, labels: getLabels(scenario, module) });
  const bands = fault
    ? [
        {
          text: faultLabel ?? fault.label,
          from: axis.getPosition(fault.at),
          until: axis.getPosition(repair?.at ?? untilUs),
          row: 0,
          tone: 'plain',
          isSolid: false,
          isFuture: false,
        } as const,
      ]
    : [];
  return createDrawing(
    { charts, ticks: getTicks(0, untilUs, axis) },
    { series: charts.map(({ series }) => series), bands },
  );
}
