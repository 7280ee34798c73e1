import { describe, expect, test } from 'vitest';
import type { Metrics, NodeLoad } from '#/engine/metrics/buckets';
import { createMetricsFold, getDefaultBucketWidth, getMetricsAt } from '#/engine/metrics/fold';
import { measureNames } from '#/engine/metrics/measures';
import { computeMeasure } from '#/engine/metrics/totals';
import { buildConfig } from '#/engine/scenario/build-config';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import type { NodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import serviceData from '#/protocols/service/scenarios/service';
import { nullTicker, Player } from '#/web/player';
import { createViewport } from '../timeline/viewport';
import { formatChartSummary, getTableRows, MAX_TABLE_ROWS } from './ChartTable';
import { CHART_NAMES, CHARTS, formatChartNumber } from './chart-definitions';
import { layoutChart } from './chart-layout';
import { type ChartData, getChartData, getSeries, type SeriesSet } from './series';
import { placeTriggerLabels } from './TriggerMarkers';
import { findTriggers } from './triggers';

const EMPTY_LOAD: NodeLoad = {
  callsStarted: 0,
  ok: 0,
  failed: 0,
  unknown: 0,
  latenciesUs: [],
  tries: 0,
  retries: 0,
  arrived: 0,
  rejected: 0,
  started: 0,
  finished: 0,
  wasted: 0,
  workedUs: 0,
  wastedUs: 0,
  queueMean: 0,
  queueMax: 0,
  busyUs: 0,
  capacityUs: 0,
  saturation: 0,
  breakers: {},
};

/** Creates metrics with one-second buckets. */
function createMetrics(
  names: readonly string[],
  count: number,
  getLoad: (index: number, node: string) => Partial<NodeLoad>,
): Metrics {
  const nodes = names as readonly NodeId[];
  const getNodeLoads = (index: number) =>
    Object.fromEntries(nodes.map((node) => [node, { ...EMPTY_LOAD, ...getLoad(index, node) }])) as Record<
      NodeId,
      NodeLoad
    >;
  return {
    widthUs: 1_000_000,
    nodes,
    buckets: Array.from({ length: count }, (_, index) => ({
      fromUs: index * 1_000_000,
      toUs: (index + 1) * 1_000_000,
      nodes: getNodeLoads(index),
    })),
  };
}

const service = schema.parse(serviceData);
const serviceModule = await loadProtocol('service');

const createPlayer = (variant: Variant = {}, scenario = service): Player =>
  new Player({ scenario, module: serviceModule, variant, ticker: nullTicker });

/** Computes the metrics of a complete run. */
function computeMetrics(variant: Variant = {}): Metrics {
  const config = buildConfig(service, serviceModule, variant);
  const fold = createMetricsFold(serviceModule, config, getDefaultBucketWidth(service.stop.atUs));
  if (!fold) throw new Error('The service has no meter.');
  const player = createPlayer(variant);
  player.recording.advance(service.stop.atUs);
  const state = fold.init();
  for (const entry of player.recording.trace) fold.update(state, entry);
  return getMetricsAt(state, service.stop.atUs);
}

const serviceMetrics = computeMetrics();
const getData = (metrics = serviceMetrics, at = Number.MAX_SAFE_INTEGER, scenario = service): ChartData =>
  getChartData(metrics, at, scenario, computeMeasure);
const viewport = createViewport(560, 60, { from: 0, to: 15_000_000 });
const layoutSingleRun = (data: ChartData, name: (typeof CHART_NAMES)[number], chartViewport = viewport) =>
  layoutChart(getSeries(data, CHARTS[name]), CHARTS[name], chartViewport);

describe('chart data', () => {
  test('covers every measure', () => {
    const chartedMeasures = new Set(
      CHART_NAMES.flatMap((name) => CHARTS[name].getLines(getData().servers).map((line) => line.measure)),
    );
    expect([...chartedMeasures].sort()).toEqual([...measureNames].sort());
  });

  test('ends with the last completed bucket', () => {
    const [partial, complete] = [getData(serviceMetrics, 6_100_000), getData()];
    expect(partial.bucketCount).toBeLessThan(complete.bucketCount);
    const last = partial.metrics.buckets[partial.bucketCount - 1];
    expect(last?.toUs).toBeLessThanOrEqual(6_100_000);
    for (const name of CHART_NAMES) {
      const [a, b] = [partial, complete].map((data) => getSeries(data, CHARTS[name])) as [
        SeriesSet,
        SeriesSet,
      ];
      expect(a.edges).toEqual(b.edges.slice(0, partial.bucketCount + 1));
      const before = b.series.map(({ values }) => values.slice(0, partial.bucketCount));
      expect(a.series.map(({ values }) => values)).toEqual(before);
    }
    // Each line ends where that bucket ends.
    for (const { end } of layoutSingleRun(partial, 'rate').lines)
      expect(end?.x).toBeCloseTo(viewport.x(last?.toUs ?? 0), 6);
  });

  test('treats nodes with workers as servers, under their display names', () => {
    expect(getData().servers).toEqual([{ id: 'service', name: 'service' }]);
    expect(getData(serviceMetrics, 0).servers).toEqual([]);
    expect(formatChartSummary(getData(serviceMetrics, 0), CHARTS.queue)).toBe(
      'Queue: nothing has been measured yet.',
    );
  });
});

describe('layoutChart', () => {
  const fourBuckets = createMetrics(['a'], 4, (index) => ({
    callsStarted: [10, 0, 40, 20][index] ?? 0,
    ok: 5,
  }));
  const fourSecondViewport = createViewport(460, 40, { from: 0, to: 4_000_000 });

  test('draws each bucket as a flat step', () => {
    const { lines, ticks, bottom, top } = layoutSingleRun(getData(fourBuckets), 'rate', fourSecondViewport);
    expect(ticks.map((tick) => tick.label)).toEqual(['0', '20', '40']);
    const y = (value: number) => bottom - ((bottom - top) * value) / 40;
    const x = (second: number) => Math.round(fourSecondViewport.x(second * 1_000_000) * 10) / 10;
    expect(lines[0]?.points.slice(0, 4)).toEqual([
      [x(0), y(10)],
      [x(1), y(10)],
      [x(1), y(0)],
      [x(2), y(0)],
    ]);
    expect(lines[0]?.end).toEqual({ x: fourSecondViewport.x(4_000_000), y: y(20) });
  });

  test('leaves a gap for a null value, and omits the marker if the last value is null', () => {
    const withGap = createMetrics(['a'], 3, (index) =>
      index === 1 ? {} : { ok: 1, latenciesUs: [200_000] },
    );
    const { lines } = layoutSingleRun(getData(withGap), 'latency', fourSecondViewport);
    expect(lines[0]?.points.map((point) => point === null)).toEqual([false, false, true, false, false]);
    const endingInNull = createMetrics(['a'], 2, (index) =>
      index === 1 ? {} : { ok: 1, latenciesUs: [200_000] },
    );
    expect(layoutSingleRun(getData(endingInNull), 'latency', fourSecondViewport).lines[0]?.end).toBeNull();
  });

  test('shades the area under the arrivals chart only', () => {
    const bursts = createMetrics(['a'], 4, (index) => ({
      arrived: index % 2 ? 0 : 100,
      capacityUs: 1_000_000,
    }));
    expect(layoutSingleRun(getData(bursts), 'arrivals', fourSecondViewport).isFilled).toBe(true);
    expect(layoutSingleRun(getData(bursts), 'queue', fourSecondViewport).isFilled).toBe(false);
  });

  test('puts two to four ticks on every y-axis, within the chart', () => {
    for (const name of CHART_NAMES) {
      const { ticks, height } = layoutSingleRun(getData(), name);
      expect(ticks.length, name).toBeGreaterThanOrEqual(2);
      expect(ticks.length, name).toBeLessThanOrEqual(4);
      for (const { y } of ticks) expect(y >= 0 && y <= height).toBe(true);
    }
    const wideRange = createMetrics(['a'], 2, (index) => ({
      ok: 1,
      latenciesUs: [index === 0 ? 100 : 90_000_000],
    }));
    const { ticks } = layoutSingleRun(getData(wideRange), 'latency');
    expect(ticks.length).toBeLessThanOrEqual(4);
  });

  test('separates labels when lines end at the same value', () => {
    const nodeIds = ['a', 'b', 'c', 'd', 'e'];
    const equalQueues = createMetrics(nodeIds, 3, () => ({
      arrived: 1,
      capacityUs: 1_000_000,
      queueMean: 7,
    }));
    const scenario = { ...service, nodes: nodeIds.map((id) => ({ id, role: 'service' })) };
    for (const testViewport of [viewport, createViewport(360, 40, { from: 0, to: 3_000_000 })]) {
      const { labels, height } = layoutSingleRun(
        getData(equalQueues, 9e9, scenario as never),
        'queue',
        testViewport,
      );
      if (labels.some(({ isAbovePlot }) => isAbovePlot)) {
        // Above the plot, every label has its own position.
        expect(new Set(labels.map(({ x, y }) => `${x} ${y}`)).size).toBe(5);
        continue;
      }
      const ys = labels.map(({ y }) => y).sort((a, b) => a - b);
      expect(ys).toHaveLength(5);
      const gaps = ys.slice(1).map((y, i) => y - (ys[i] ?? 0));
      expect(Math.min(...gaps)).toBeGreaterThanOrEqual(14.9);
      expect(ys[0]).toBeGreaterThan(9);
      expect(ys[4]).toBeLessThan(height);
    }
  });

  test('downsamples narrow buckets to the minimum and maximum of each column', () => {
    const manyBuckets = createMetrics(['a'], 6000, (index) => ({ callsStarted: index === 3001 ? 900 : 10 }));
    const narrowViewport = createViewport(360, 40, { from: 0, to: 6_000_000_000 });
    const { lines, bottom, top } = layoutSingleRun(getData(manyBuckets), 'rate', narrowViewport);
    const ys = (lines[0]?.points ?? []).flatMap((point) => point?.[1] ?? []);
    expect(ys.length).toBeLessThan(2 * 320);
    // The single spike survives downsampling.
    expect(Math.min(...ys)).toBeCloseTo(bottom - ((bottom - top) * 900) / 1000, 1);
  });
});

describe('text alternatives', () => {
  test('summarizes the latest bucket, with units', () => {
    const summary = formatChartSummary(getData(serviceMetrics, 6_000_000), CHARTS.latency);
    expect(summary).toMatch(
      /^Latency in the 200 ms up to 6,000 ms: p50 [\d,.]+ m?s, p99 [\d,.]+ m?s, p99.9 /,
    );
    expect(formatChartSummary(getData(serviceMetrics, 6_000_000), CHARTS.saturation)).toMatch(
      /: service \d+ %\.$/,
    );
  });

  test('aggregates buckets into at most 60 table rows', () => {
    const complete = getData();
    for (const name of CHART_NAMES)
      expect(getTableRows(complete, CHARTS[name]).length).toBeLessThanOrEqual(MAX_TABLE_ROWS);
    const rows = getTableRows(complete, CHARTS.rate);
    const callCounts = serviceMetrics.buckets.flatMap(({ nodes }) =>
      Object.values(nodes).map((n) => n.callsStarted),
    );
    const sum = rows.reduce(
      (total, { fromUs, toUs, values }) => total + ((values[0] ?? 0) * (toUs - fromUs)) / 1e6,
      0,
    );
    expect(sum).toBeCloseTo(
      callCounts.reduce((a, b) => a + b, 0),
      6,
    );
    // Percentiles must be computed over the whole row, not averaged across buckets.
    const alternating = createMetrics(['a'], 120, (index) => ({
      ok: 1 + (index % 2) * 8,
      latenciesUs: index % 2 ? Array(9).fill(10_000) : [900_000],
    }));
    expect(getTableRows(getData(alternating), CHARTS.latency)[0]?.values[0]).toBe(10);
  });

  test.each([
    [0, '0'],
    [0.254, '0.25'],
    [3.44, '3.4'],
    [86.4, '86'],
    [1240.2, '1,240'],
  ])('formats %d as %s', (value, text) => expect(formatChartNumber(value)).toBe(text));
});

describe('triggers', () => {
  const player = createPlayer();
  player.seek(9_000_000);
  const triggers = findTriggers(player.trace(), player);

  test('uses the scenario’s labels and includes only commands before the cursor', () => {
    expect(triggers.map(({ at, label }) => [at, label])).toEqual([
      [5_000_000, 'The service slows down'],
      [8_000_000, expect.any(String)],
    ]);
    player.seek(4_000_000);
    expect(findTriggers(player.trace(), player)).toEqual([]);
  });

  test('places labels in at most two rows without overlap', () => {
    const createTrigger = (seconds: number, entry: number) => ({
      entry,
      at: seconds * 1e6,
      label: 'The service slows down',
      command: { verb: 'set', param: 'slowdown', value: entry } as const,
    });
    const labels = placeTriggerLabels(
      [createTrigger(1, 1), createTrigger(2, 2), createTrigger(3, 3), createTrigger(13, 4)],
      viewport,
    );
    expect(labels.map(({ trigger }) => trigger.entry)).toEqual([2, 3, 4]);
    expect(labels.map(({ anchor }) => anchor)).toEqual(['start', 'start', 'end']);
    const rows = labels.filter(({ anchor }) => anchor === 'start').map(({ row }) => row);
    expect(new Set(rows).size).toBe(2);
  });
});
