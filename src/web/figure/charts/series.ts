/** Turns a run's metrics into the series that charts draw. */

import type { Bucket, Metrics } from '#/engine/metrics/buckets';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Micros } from '#/engine/sim';
import {
  type ChartDefinition,
  type ChartNode,
  type ComputeMeasure,
  findCallers,
  findServers,
  type LineDefinition,
} from './chart-definitions';
import type { LineStyle } from './line-styles';

export interface Series {
  readonly id: string;
  readonly name: string;
  readonly lineStyle: LineStyle;
  /** One value per bucket, or null if there was nothing to measure. */
  readonly values: readonly (number | null)[];
}

/** Series over the same buckets. `edges` holds the bucket boundaries in ascending order. */
export interface SeriesSet {
  readonly edges: readonly Micros[];
  readonly series: readonly Series[];
}

/** A run's metrics up to the cursor. */
export interface ChartData {
  readonly metrics: Metrics;
  /** The number of completed buckets. */
  readonly bucketCount: number;
  /** The boundaries of the completed buckets. */
  readonly edges: readonly Micros[];
  readonly servers: readonly ChartNode[];
  readonly callers: readonly ChartNode[];
  readonly computeMeasure: ComputeMeasure;
}

/** Returns the chart data for the buckets that are complete at time `at`. */
export function getChartData(
  metrics: Metrics,
  at: Micros,
  scenario: Scenario,
  computeMeasure: ComputeMeasure,
): ChartData {
  const count = countCompletedBuckets(metrics, at);
  const completed = metrics.buckets.slice(0, count);
  const edges =
    completed.length === 0 ? [] : [(completed[0] as Bucket).fromUs, ...completed.map((s) => s.toUs)];
  const [servers, callers] = [findServers(metrics, count, scenario), findCallers(metrics, count, scenario)];
  return { metrics, bucketCount: count, edges, computeMeasure, servers, callers };
}

function countCompletedBuckets({ buckets }: Metrics, at: Micros): number {
  let [low, high] = [0, buckets.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((buckets[middle] as Bucket).toUs <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns a line's value over an interval, in axis units. */
export function computeValue(
  { metrics, computeMeasure }: Pick<ChartData, 'metrics' | 'computeMeasure'>,
  { unitFactor }: ChartDefinition,
  { measure, node }: LineDefinition,
  fromUs: Micros,
  toUs: Micros,
): number | null {
  const value =
    node === undefined
      ? computeMeasure(metrics, measure, fromUs, toUs)
      : computeMeasure(metrics, measure, fromUs, toUs, node);
  return value === null ? null : value * unitFactor;
}

/** Completed buckets never change, so their values are cached, keyed by chart and line count. */
const valueCache = new WeakMap<Bucket, Map<string, readonly (number | null)[]>>();

function getBucketValues(
  data: ChartData,
  chart: ChartDefinition,
  lines: readonly LineDefinition[],
  bucket: Bucket,
): readonly (number | null)[] {
  const byChart = valueCache.get(bucket) ?? new Map<string, readonly (number | null)[]>();
  valueCache.set(bucket, byChart);
  const key = `${chart.id} ${lines.length}`;
  const cached = byChart.get(key);
  if (cached) return cached;
  // Pass only this bucket, to avoid searching all of them.
  const singleBucket = { ...data, metrics: { ...data.metrics, buckets: [bucket] } };
  const values = lines.map((line) => computeValue(singleBucket, chart, line, bucket.fromUs, bucket.toUs));
  byChart.set(key, values);
  return values;
}

export function getSeries(data: ChartData, chart: ChartDefinition): SeriesSet {
  const lines = chart.getLines(data.servers, data.callers);
  const rows = data.metrics.buckets
    .slice(0, data.bucketCount)
    .map((bucket) => getBucketValues(data, chart, lines, bucket));
  return {
    edges: data.edges,
    series: lines.map(({ id, name, lineStyle }, i) => ({
      id,
      name,
      lineStyle,
      values: rows.map((row) => row[i] ?? null),
    })),
  };
}
