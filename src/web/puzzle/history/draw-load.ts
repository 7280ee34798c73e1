/** Lays out a run under load as charts of its calls and its queues, with its first fault shaded. */

import { range } from 'd3-array';
import { describeChart } from '#/course/pictures/timeline/charts';
import { createLinearAxis, getTicks } from '#/course/pictures/timeline/time-axis';
import type { Metrics } from '#/engine/metrics/buckets';
import { computeMeasure } from '#/engine/metrics/totals';
import type { FinishedRun } from '#/engine/runs/finished-run';
import { createDrawing, type TimelineDrawing } from './timeline-drawing';

/** More would show the noise of random arrivals. */
const MAX_STEPS = 40;

const CHARTS = [
  {
    title: 'Calls',
    series: [
      { label: 'made', measure: 'rate', tone: 'stored' },
      { label: 'answered in time', measure: 'goodput', tone: 'ok' },
    ],
  },
  {
    title: 'Queue',
    unit: 'requests',
    series: [{ label: 'waiting', measure: 'queue depth', tone: 'waiting' }],
  },
] as const;

export function drawLoad(end: FinishedRun, chartCount: number): TimelineDrawing {
  const metrics = end.metrics as Metrics;
  const stepUs = metrics.widthUs * Math.ceil(metrics.buckets.length / MAX_STEPS);
  const untilUs = stepUs * Math.floor(end.view.at / stepUs);
  const axis = createLinearAxis(0, untilUs, false);
  const charts = CHARTS.slice(0, chartCount).map((chart) => {
    const series = chart.series.map(({ measure, ...line }) => ({
      ...line,
      values: range(0, untilUs, stepUs).map((us) => computeMeasure(metrics, measure, us, us + stepUs)),
    }));
    const scale = describeChart(chart, series);
    return { ...scale, series, maxLabel: scale.maxLabel && `0 to ${scale.maxLabel}` };
  });
  const [fault, repair] = (end.commands ?? []).filter(({ command }) => command.verb !== 'invoke');
  const bands = fault
    ? [
        {
          text: 'fault',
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
