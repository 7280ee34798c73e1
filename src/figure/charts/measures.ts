/**
 * What the charts are: each with its title, its unit and its lines. How a line's value comes from a load is not said
 * here but where measures are defined; the run hands that out, so that charts, tables and claims never differ.
 */

import type { MeasureName } from '#/scenario/metrics/measures';
import type { Metrics } from '#/scenario/metrics/series';
import type { Scenario } from '#/scenario/schema/scenario';
import type { Micros, NodeId } from '#/sim';
import { nodeName } from '../format/names';
import { timeText } from '../format/time';
import { type Look, looks, tierLook } from './looks';
import { numberText } from './number-text';

export type ChartName = NonNullable<Scenario['charts']>[number];

/** One measure over a span of time, at a node or of the users; null where there was nothing to measure. */
export type MeasuredAt = (
  metrics: Metrics,
  measure: MeasureName,
  fromUs: Micros,
  toUs: Micros,
  node?: NodeId,
) => number | null;

export interface Line {
  readonly id: string;
  readonly name: string;
  readonly look: Look;
  readonly measure: MeasureName;
  /** Of the users where it is absent. */
  readonly node?: NodeId;
}

export interface ChartKind {
  readonly id: ChartName;
  readonly title: string;
  /** What one unit of the axis is, in words. */
  readonly unit: string;
  /** How many units of the axis one of the measure is: a share is shown in hundredths. */
  readonly times: number;
  /** A value with its unit, short: "15.2/s", "412 ms". */
  readonly text: (value: number) => string;
  readonly scale: 'linear' | 'log';
  /** The whole of it, where there is one: the axis then never moves. */
  readonly whole?: number;
  /** The axis goes no less far: next to nothing must not look like much. */
  readonly atLeast?: number;
  readonly lines: (tiers: readonly Tier[], callers?: readonly Tier[]) => readonly Line[];
  /** Whether what is under its lines is shaded, so that what comes in waves looks like waves. */
  readonly shaded?: boolean;
  /** The one line to compare two runs by, where all of them would be too many. */
  readonly main?: string;
}

/** A node with workers, or one where users call. */
export interface Tier {
  readonly id: NodeId;
  readonly name: string;
}

/** The nodes that had something to work on in the first `count` stretches, in the order of the scenario. */
export function tiersOf({ nodes, stretches }: Metrics, count: number, scenario: Scenario): readonly Tier[] {
  const works = (id: NodeId) => {
    for (let i = 0; i < count; i++) {
      const load = stretches[i]?.nodes[id];
      if (load && (load.arrived > 0 || load.staffedUs > 0)) return true;
    }
    return false;
  };
  return nodes.filter(works).map((id) => ({ id, name: nodeName(scenario, id) }));
}

/** The nodes where users called in the first `count` stretches, in the order of the scenario. */
export function callersOf({ nodes, stretches }: Metrics, count: number, scenario: Scenario): readonly Tier[] {
  const calls = (id: NodeId) => stretches.slice(0, count).some((s) => (s.nodes[id]?.called ?? 0) > 0);
  return nodes.filter(calls).map((id) => ({ id, name: nodeName(scenario, id) }));
}

const byTier =
  (measure: MeasureName) =>
  (tiers: readonly Tier[]): readonly Line[] =>
    tiers.map(({ id, name }, i) => ({ id, name, look: tierLook(i), measure, node: id }));

const percent = {
  times: 100,
  text: (value: number) => `${numberText(value)} %`,
  scale: 'linear',
  whole: 100,
} as const;
const perSecond = { times: 1, text: (value: number) => `${numberText(value)}/s`, scale: 'linear' } as const;

export const charts: Readonly<Record<ChartName, ChartKind>> = {
  rate: {
    ...perSecond,
    id: 'rate',
    title: 'Calls made and answered',
    main: 'answered',
    unit: 'per second',
    lines: () => [
      { id: 'called', name: 'called', look: looks.plain, measure: 'rate' },
      { id: 'answered', name: 'answered', look: looks.good, measure: 'goodput' },
    ],
  },
  arrivals: {
    id: 'arrivals',
    title: 'Arrivals',
    unit: 'per 0.1 s',
    times: 0.1,
    atLeast: 10,
    text: numberText,
    scale: 'linear',
    shaded: true,
    lines: byTier('rate'),
  },
  callers: {
    ...perSecond,
    id: 'callers',
    title: 'Calls answered',
    main: 'caller 0',
    unit: 'per second',
    lines: (_, callers = []) =>
      callers.map(({ id, name }, i) => ({
        ...{ id: `caller ${i}`, name, look: tierLook(i) },
        ...{ measure: 'goodput', node: id },
      })),
  },
  errors: {
    ...percent,
    id: 'errors',
    title: 'Errors',
    unit: '% of the calls that ended',
    lines: () => [{ id: 'errors', name: 'failed or unknown', look: looks.bad, measure: 'errors' }],
  },
  latency: {
    id: 'latency',
    title: 'Latency',
    main: 'p99',
    unit: 'ms, answered calls',
    times: 1,
    text: (value) => timeText(value * 1000),
    scale: 'log',
    lines: () => [
      { id: 'p50', name: 'p50', look: looks.middle, measure: 'p50' },
      { id: 'p99', name: 'p99', look: looks.most, measure: 'p99' },
      { id: 'p99.9', name: 'p99.9', look: looks.nearlyAll, measure: 'p99.9' },
    ],
  },
  queue: {
    id: 'queue',
    title: 'Queue',
    unit: 'requests waiting, on average',
    times: 1,
    atLeast: 4,
    text: numberText,
    scale: 'linear',
    lines: byTier('queue depth'),
  },
  saturation: {
    ...percent,
    id: 'saturation',
    title: 'Saturation',
    unit: '% of the workers’ time',
    lines: byTier('saturation'),
  },
  wasted: {
    ...percent,
    id: 'wasted',
    title: 'Wasted work',
    unit: '% of the work',
    lines: byTier('wasted work'),
  },
  tries: {
    id: 'tries',
    title: 'Tries',
    unit: 'requests for each call',
    times: 1,
    atLeast: 2,
    text: (value) => `${numberText(value)}×`,
    scale: 'linear',
    lines: byTier('tries'),
  },
};

export const chartNames = Object.keys(charts) as readonly ChartName[];
