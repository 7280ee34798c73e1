/**
 * Queries on metrics: totals over an interval and time series. They cover either one node, or the whole
 * system as its users see it.
 */

import { type Micros, type NodeId, SimulationError } from '#/engine/sim';
import type { Bucket, Metrics } from './buckets';
import { getBucketsWithin, type Load, sumLoad } from './buckets';
import { type Measure, type MeasureName, measureNames, measures } from './measures';

export type MeasureValues = Readonly<Record<MeasureName, number | null>>;

export interface LoadWithMeasures extends Load {
  readonly values: MeasureValues;
}

export interface Totals {
  /** The range of the buckets within the requested interval. Empty if there are none. */
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** All nodes together, from the users' point of view. */
  readonly users: LoadWithMeasures;
  readonly nodes: Readonly<Record<NodeId, LoadWithMeasures>>;
}

/** Adds the value of every measure to a load. */
function withMeasures(load: Load, method: 'computeForUsers' | 'computeForNode'): LoadWithMeasures {
  const values = Object.fromEntries(measureNames.map((name) => [name, measures[name][method](load)]));
  return { ...load, values: values as Record<MeasureName, number | null> };
}

/** Sums the buckets that lie entirely within an interval. */
export function computeTotals(metrics: Metrics, fromUs: Micros, toUs: Micros): Totals {
  const buckets = getBucketsWithin(metrics, fromUs, toUs);
  const { nodes } = metrics;
  return {
    fromUs: buckets[0]?.fromUs ?? fromUs,
    toUs: buckets.at(-1)?.toUs ?? fromUs,
    users: withMeasures(sumLoad(buckets, nodes), 'computeForUsers'),
    nodes: Object.fromEntries(
      nodes.map((node) => [node, withMeasures(sumLoad(buckets, [node]), 'computeForNode')]),
    ),
  };
}

/**
 * Computes one measure over an interval, for `node` or else for the users.
 * @throws {SimulationError} If the node is unknown.
 */
export function computeMeasure(
  metrics: Metrics,
  measure: MeasureName,
  fromUs: Micros,
  toUs: Micros,
  node?: NodeId,
): number | null {
  return measureBuckets(metrics, measures[measure], getBucketsWithin(metrics, fromUs, toUs), node);
}

function measureBuckets(
  { nodes }: Metrics,
  measure: Measure,
  buckets: readonly Bucket[],
  node: NodeId | undefined,
): number | null {
  if (node === undefined) return measure.computeForUsers(sumLoad(buckets, nodes));
  if (!nodes.includes(node)) throw new SimulationError(`There is no node called ${node}.`);
  return measure.computeForNode(sumLoad(buckets, [node]));
}
