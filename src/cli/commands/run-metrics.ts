/** Converts a run's load metrics into the JSON and the table that `lab run` prints. */

import type { Metrics } from '#/engine/metrics/buckets';
import { type MeasureName, measureNames } from '#/engine/metrics/measures';
import { computeTotals, type LoadWithMeasures, type MeasureValues } from '#/engine/metrics/totals';
import { formatTable, mapValues } from '../command';
import type { JsonOutput } from '../output-schemas';

type MetricsJson = NonNullable<JsonOutput<'run'>['metrics']>;
type TotalJson = MetricsJson['users'];
type MeasuresJson = TotalJson['measured'];

interface Column {
  readonly key: keyof MeasuresJson;
  readonly heading: string;
  readonly isPercent?: boolean;
}

const COLUMNS: Readonly<Record<MeasureName, Column>> = {
  rate: { key: 'ratePerSecond', heading: 'rate /s' },
  errors: { key: 'errorShare', heading: 'errors %', isPercent: true },
  saturation: { key: 'saturationShare', heading: 'busy %', isPercent: true },
  p50: { key: 'p50Ms', heading: 'p50 ms' },
  p99: { key: 'p99Ms', heading: 'p99 ms' },
  'p99.9': { key: 'p999Ms', heading: 'p99.9 ms' },
  'queue depth': { key: 'queueDepthMean', heading: 'queue' },
  goodput: { key: 'goodputPerSecond', heading: 'goodput /s' },
  'wasted work': { key: 'wastedWorkShare', heading: 'wasted %', isPercent: true },
  tries: { key: 'triesPerCall', heading: 'tries /call' },
};

const toMs = (us: number): number => us / 1000;

const toMeasuresJson = (values: MeasureValues): MeasuresJson =>
  Object.fromEntries(measureNames.map((name) => [COLUMNS[name].key, values[name]])) as MeasuresJson;

const toTotalJson = (total: LoadWithMeasures): TotalJson => ({
  calls: total.callsStarted,
  ok: total.ok,
  failed: total.failed,
  unknown: total.unknown,
  requestsSent: total.tries,
  retriesSent: total.retries,
  requestsArrived: total.arrived,
  rejected: total.rejected,
  started: total.started,
  finished: total.finished,
  wasted: total.wasted,
  workedMs: toMs(total.workedUs),
  wastedMs: toMs(total.wastedUs),
  busyMs: toMs(total.busyUs),
  capacityMs: toMs(total.capacityUs),
  queueDepthMax: total.queueMax,
  measured: toMeasuresJson(total.values),
});

export function toMetricsJson(metrics: Metrics): MetricsJson {
  const runTotals = computeTotals(metrics, 0, Number.MAX_SAFE_INTEGER);
  return {
    bucketMs: toMs(metrics.widthUs),
    fromMs: toMs(runTotals.fromUs),
    toMs: toMs(runTotals.toUs),
    users: toTotalJson(runTotals.users),
    nodes: mapValues(runTotals.nodes, toTotalJson),
    buckets: metrics.buckets.map((bucket) => {
      const { fromUs, toUs, nodes } = bucket;
      const totals = computeTotals({ ...metrics, buckets: [bucket] }, fromUs, toUs);
      return {
        fromMs: toMs(fromUs),
        toMs: toMs(toUs),
        users: toMeasuresJson(totals.users.values),
        nodes: mapValues(totals.nodes, ({ values, queueMax }, name) => ({
          measured: toMeasuresJson(values),
          queueDepthMax: queueMax,
          breakers: nodes[name as keyof typeof nodes]?.breakers ?? {},
        })),
      };
    }),
  };
}

/** Uses two decimals below 10, one below 100, and none above. */
function formatMeasure(measures: MeasuresJson, { key, isPercent }: Column): string {
  const value = measures[key];
  if (value === null) return '–';
  const scaled = isPercent ? value * 100 : value;
  if (scaled >= 100) return scaled.toFixed(0);
  return scaled.toFixed(scaled >= 10 ? 1 : 2);
}

export function formatMetrics(metrics: MetricsJson): readonly string[] {
  const columns = Object.values(COLUMNS);
  const toRow = (name: string, { measured }: TotalJson) => [
    `  ${name}`,
    ...columns.map((column) => formatMeasure(measured, column)),
  ];
  return [
    `From ${metrics.fromMs} to ${metrics.toMs} ms (${metrics.buckets.length} buckets of ${metrics.bucketMs} ms):`,
    ...formatTable([
      ['', ...columns.map(({ heading }) => heading)],
      toRow('all', metrics.users),
      ...Object.entries(metrics.nodes).map(([name, total]) => toRow(name, total)),
    ]),
  ];
}
