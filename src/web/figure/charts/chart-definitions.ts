/**
 * The title, unit and lines of each chart. Values are computed by `scenario/metrics`, so that charts, tables
 * and lesson claims always agree.
 */

import type { Metrics } from '#/engine/metrics/buckets';
import type { MeasureName } from '#/engine/metrics/measures';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Micros, NodeId } from '#/engine/sim';
import { groupDigits } from '#/engine/text';
import { formatNode } from '../format/names';
import { formatTime } from '../format/time';
import { getNodeLineStyle, LINE_STYLES, type LineStyle } from './line-styles';

function countDecimals(magnitude: number): number {
  if (magnitude < 1) return 2;
  if (magnitude < 10) return 1;
  return 0;
}

/** Formats a number with fewer decimals as it grows: "0", "0.25", "3.4", "86", "1,240". */
export function formatChartNumber(value: number): string {
  const magnitude = Math.abs(value);
  return groupDigits(String(Number(value.toFixed(countDecimals(magnitude)))));
}

export type ChartName = NonNullable<Scenario['charts']>[number];

/**
 * Computes a measure over an interval, for one node or for all users. Returns null if there is nothing to
 * measure.
 */
export type ComputeMeasure = (
  metrics: Metrics,
  measure: MeasureName,
  fromUs: Micros,
  toUs: Micros,
  node?: NodeId,
) => number | null;

export interface LineDefinition {
  readonly id: string;
  readonly name: string;
  readonly lineStyle: LineStyle;
  readonly measure: MeasureName;
  /** If omitted, the measure is taken across all users. */
  readonly node?: NodeId;
}

export interface ChartDefinition {
  readonly id: ChartName;
  readonly title: string;
  readonly unit: string;
  /** Converts the measure to axis units, such as 100 for a percentage. */
  readonly unitFactor: number;
  /** Formats a value with its unit: "15.2/s", "412 ms". */
  readonly format: (value: number) => string;
  readonly scale: 'linear' | 'log';
  /** A fixed top for the y-axis. */
  readonly max?: number;
  /** A lower bound for the top of the y-axis, so that small values look small. */
  readonly softMax?: number;
  readonly getLines: (
    servers: readonly ChartNode[],
    callers?: readonly ChartNode[],
  ) => readonly LineDefinition[];
  /** Whether to fill the area under the lines, which makes bursts easier to see. */
  readonly isFilled?: boolean;
  /** The line whose values before a knob change stay visible on the timeline. */
  readonly primaryLineId?: string;
}

/** A node that gets its own line in a chart. */
export interface ChartNode {
  readonly id: NodeId;
  readonly name: string;
}

/** Returns the nodes that had arrivals or workers in the first `count` buckets, in scenario order. */
export function findServers(
  { nodes, buckets }: Metrics,
  count: number,
  scenario: Scenario,
): readonly ChartNode[] {
  const isServer = (id: NodeId) => {
    for (let i = 0; i < count; i++) {
      const load = buckets[i]?.nodes[id];
      if (load && (load.arrived > 0 || load.capacityUs > 0)) return true;
    }
    return false;
  };
  return nodes.filter(isServer).map((id) => ({ id, name: formatNode(scenario, id) }));
}

/** Returns the nodes that started calls in the first `count` buckets, in scenario order. */
export function findCallers(
  { nodes, buckets }: Metrics,
  count: number,
  scenario: Scenario,
): readonly ChartNode[] {
  const isCaller = (id: NodeId) => buckets.slice(0, count).some((s) => (s.nodes[id]?.callsStarted ?? 0) > 0);
  return nodes.filter(isCaller).map((id) => ({ id, name: formatNode(scenario, id) }));
}

const createLinePerServer =
  (measure: MeasureName) =>
  (servers: readonly ChartNode[]): readonly LineDefinition[] =>
    servers.map(({ id, name }, i) => ({ id, name, lineStyle: getNodeLineStyle(i), measure, node: id }));

const PERCENT_AXIS = {
  unitFactor: 100,
  format: (value: number) => `${formatChartNumber(value)} %`,
  scale: 'linear',
  max: 100,
} as const;
const PER_SECOND_AXIS = {
  unitFactor: 1,
  format: (value: number) => `${formatChartNumber(value)}/s`,
  scale: 'linear',
} as const;

export const CHARTS: Readonly<Record<ChartName, ChartDefinition>> = {
  rate: {
    ...PER_SECOND_AXIS,
    id: 'rate',
    title: 'Calls made and answered',
    primaryLineId: 'answered',
    unit: 'per second',
    getLines: () => [
      { id: 'called', name: 'calls', lineStyle: LINE_STYLES.plain, measure: 'rate' },
      { id: 'answered', name: 'answered', lineStyle: LINE_STYLES.good, measure: 'goodput' },
    ],
  },
  arrivals: {
    id: 'arrivals',
    title: 'Arrivals',
    unit: 'per 0.1 s',
    unitFactor: 0.1,
    softMax: 10,
    format: formatChartNumber,
    scale: 'linear',
    isFilled: true,
    getLines: createLinePerServer('rate'),
  },
  callers: {
    ...PER_SECOND_AXIS,
    id: 'callers',
    title: 'Calls answered',
    primaryLineId: 'caller 0',
    unit: 'per second',
    getLines: (_, callers = []) =>
      callers.map(({ id, name }, i) => ({
        id: `caller ${i}`,
        name,
        lineStyle: getNodeLineStyle(i),
        measure: 'goodput',
        node: id,
      })),
  },
  errors: {
    ...PERCENT_AXIS,
    id: 'errors',
    title: 'Errors',
    unit: '% of the calls that ended',
    getLines: () => [
      { id: 'errors', name: 'failed or unknown', lineStyle: LINE_STYLES.bad, measure: 'errors' },
    ],
  },
  latency: {
    id: 'latency',
    title: 'Latency',
    primaryLineId: 'p99',
    unit: 'ms, answered calls',
    unitFactor: 1,
    format: (value) => formatTime(value * 1000),
    scale: 'log',
    getLines: () => [
      { id: 'p50', name: 'p50', lineStyle: LINE_STYLES.p50, measure: 'p50' },
      { id: 'p99', name: 'p99', lineStyle: LINE_STYLES.p99, measure: 'p99' },
      { id: 'p99.9', name: 'p99.9', lineStyle: LINE_STYLES.p999, measure: 'p99.9' },
    ],
  },
  queue: {
    id: 'queue',
    title: 'Queue',
    unit: 'requests waiting, on average',
    unitFactor: 1,
    softMax: 4,
    format: formatChartNumber,
    scale: 'linear',
    getLines: createLinePerServer('queue depth'),
  },
  saturation: {
    ...PERCENT_AXIS,
    id: 'saturation',
    title: 'Saturation',
    unit: '% of the workers’ time',
    getLines: createLinePerServer('saturation'),
  },
  wasted: {
    ...PERCENT_AXIS,
    id: 'wasted',
    title: 'Wasted work',
    unit: '% of the work',
    getLines: createLinePerServer('wasted work'),
  },
  tries: {
    id: 'tries',
    title: 'Tries',
    unit: 'requests for each call',
    unitFactor: 1,
    softMax: 2,
    format: (value) => `${formatChartNumber(value)}×`,
    scale: 'linear',
    getLines: createLinePerServer('tries'),
  },
};

export const CHART_NAMES = Object.keys(CHARTS) as readonly ChartName[];
