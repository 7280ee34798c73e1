/** A run's load in time buckets of equal width. A bucket includes its start and excludes its end. */

import type { Micros, NodeId } from '#/engine/sim';

/** One node's load in one bucket. */
export interface NodeLoad {
  /** The user calls that started at this node. `ok`, `failed` and `unknown` count those that ended, by outcome. */
  readonly callsStarted: number;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
  /** The latencies of calls that ended `ok`, ascending. */
  readonly latenciesUs: readonly number[];
  /** Requests sent to other nodes, and how many of them were retries. */
  readonly tries: number;
  readonly retries: number;
  /**
   * The requests that arrived. The next fields count those that were rejected, started and finished. `wasted`
   * counts those that finished after the caller gave up.
   */
  readonly arrived: number;
  readonly rejected: number;
  readonly started: number;
  readonly finished: number;
  readonly wasted: number;
  /**
   * The total worker time of the requests that finished in this bucket, even if they started earlier.
   * `wastedUs` is that of the wasted ones.
   */
  readonly workedUs: Micros;
  readonly wastedUs: Micros;
  /** The time-weighted mean queue length. `queueMax` ignores peaks of zero duration. */
  readonly queueMean: number;
  readonly queueMax: number;
  /** Busy and available worker time. A removed worker counts until it finishes; a crash ends all work. */
  readonly busyUs: Micros;
  readonly capacityUs: Micros;
  /** `busyUs / capacityUs`, or 0 for a node without workers. */
  readonly saturation: number;
  /** Circuit breaker states at the end of the bucket, by target node. */
  readonly breakers: Readonly<Record<NodeId, string>>;
}

export interface Bucket {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly nodes: Readonly<Record<NodeId, NodeLoad>>;
}

/** The completed buckets, in order and without gaps. */
export interface Metrics {
  readonly widthUs: Micros;
  readonly nodes: readonly NodeId[];
  readonly buckets: readonly Bucket[];
}

/** Load summed over several buckets and nodes. */
export interface Load extends Omit<NodeLoad, 'latenciesUs' | 'saturation' | 'breakers'> {
  /** The total duration, the denominator of rates. */
  readonly spanUs: Micros;
  /** User calls started at any node. */
  readonly totalCalls: number;
  /** The latencies of successful calls, as sorted lists. */
  readonly latencyLists: readonly (readonly number[])[];
}

const SUMMED_FIELDS = [
  'callsStarted',
  'ok',
  'failed',
  'unknown',
  'tries',
  'retries',
  'arrived',
  'rejected',
  'started',
  'finished',
  'wasted',
  'workedUs',
  'wastedUs',
  'busyUs',
  'capacityUs',
] satisfies readonly (keyof Load)[];

/** Sums the load of `nodes` over `buckets`. `queueMax` is the maximum at any single node. */
export function sumLoad(buckets: readonly Bucket[], nodes: readonly NodeId[]): Load {
  const sums = Object.fromEntries(SUMMED_FIELDS.map((name) => [name, 0])) as Record<
    (typeof SUMMED_FIELDS)[number],
    number
  >;
  const latencyLists: (readonly number[])[] = [];
  let [spanUs, totalCalls, queueUs, queueMax] = [0, 0, 0, 0];
  for (const { fromUs, toUs, nodes: nodeLoads } of buckets) {
    const widthUs = toUs - fromUs;
    spanUs += widthUs;
    for (const { callsStarted } of Object.values(nodeLoads)) totalCalls += callsStarted;
    for (const node of nodes) {
      const load = nodeLoads[node];
      if (!load) continue;
      for (const name of SUMMED_FIELDS) sums[name] += load[name];
      queueUs += load.queueMean * widthUs;
      queueMax = Math.max(queueMax, load.queueMax);
      latencyLists.push(load.latenciesUs);
    }
  }
  return {
    ...sums,
    spanUs,
    totalCalls,
    latencyLists,
    queueMean: spanUs === 0 ? 0 : queueUs / spanUs,
    queueMax,
  };
}

/** Returns the buckets that lie entirely within an interval. */
export const getBucketsWithin = ({ buckets }: Metrics, fromUs: Micros, toUs: Micros): readonly Bucket[] =>
  buckets.filter((bucket) => bucket.fromUs >= fromUs && bucket.toUs <= toUs);
