/** Computes metrics incrementally from trace entries, so that the entries themselves can be discarded. */

import type { LoadListener, Meter, ProtocolModule } from '#/engine/contracts';
import type { Entry, NodeId, Outcome } from '#/engine/sim';
import { type Micros, type SimulationConfig, SimulationError } from '#/engine/sim';
import type { Bucket, Metrics, NodeLoad } from './buckets';

/**
 * One node's counts and time integrals in the current bucket. The integrals are updated whenever the queue
 * length or a worker count changes.
 */
export class NodeCounter {
  private callsStarted = 0;
  private ok = 0;
  private failed = 0;
  private unknown = 0;
  private latenciesUs: number[] = [];
  private tries = 0;
  private retries = 0;
  private arrived = 0;
  private rejected = 0;
  private started = 0;
  private finished = 0;
  private wasted = 0;
  private workedUs = 0;
  private wastedUs = 0;
  private queueMax = 0;
  /** Integrals over the bucket of the queue length, the busy workers and the capacity. */
  private queueUs = 0;
  private busyUs = 0;
  private capacityUs = 0;
  /** Gauges, which carry over into the next bucket. */
  private queue = 0;
  private busy = 0;
  private workers = 0;
  private breakers: Readonly<Record<NodeId, string>> = {};

  constructor(private integratedUntilUs: Micros) {}

  copy(): NodeCounter {
    const copy = Object.assign(new NodeCounter(0), this);
    copy.latenciesUs = this.latenciesUs.slice();
    return copy;
  }

  private integrate(nowUs: Micros): void {
    const elapsedUs = nowUs - this.integratedUntilUs;
    if (elapsedUs === 0) return;
    this.integratedUntilUs = nowUs;
    this.queueUs += elapsedUs * this.queue;
    this.busyUs += elapsedUs * this.busy;
    this.capacityUs += elapsedUs * Math.max(this.workers, this.busy);
    if (this.queue > this.queueMax) this.queueMax = this.queue;
  }

  recordCallStart(): void {
    this.callsStarted++;
  }

  recordCallEnd(outcome: Outcome, latencyUs: Micros): void {
    this[outcome]++;
    if (outcome === 'ok') this.latenciesUs.push(latencyUs);
  }

  recordAttempt(nth: number): void {
    this.tries++;
    if (nth > 1) this.retries++;
  }

  recordArrival(nowUs: Micros): void {
    this.integrate(nowUs);
    this.arrived++;
    this.queue++;
  }

  recordRejection(nowUs: Micros): void {
    this.integrate(nowUs);
    this.rejected++;
    this.leaveQueue();
  }

  recordWorkStart(nowUs: Micros): void {
    this.integrate(nowUs);
    this.started++;
    this.leaveQueue();
    this.busy++;
  }

  recordWorkEnd(nowUs: Micros, busyUs: Micros, isUseful: boolean): void {
    this.integrate(nowUs);
    this.finished++;
    this.workedUs += busyUs;
    if (this.busy > 0) this.busy--;
    if (isUseful) return;
    this.wasted++;
    this.wastedUs += busyUs;
  }

  setWorkers(nowUs: Micros, workers: number): void {
    this.integrate(nowUs);
    this.workers = workers;
  }

  setBreaker(target: NodeId, mode: string): void {
    this.breakers = { ...this.breakers, [target]: mode };
  }

  /** Clears the queue and the running work, after a crash. */
  crash(nowUs: Micros): void {
    this.integrate(nowUs);
    this.queue = 0;
    this.busy = 0;
  }

  private leaveQueue(): void {
    if (this.queue > 0) this.queue--;
  }

  /** Returns the totals of the bucket that ends now, and resets the counts. */
  close(nowUs: Micros, widthUs: Micros): NodeLoad {
    this.integrate(nowUs);
    const load: NodeLoad = {
      callsStarted: this.callsStarted,
      ok: this.ok,
      failed: this.failed,
      unknown: this.unknown,
      latenciesUs: this.latenciesUs.sort((a, b) => a - b),
      tries: this.tries,
      retries: this.retries,
      arrived: this.arrived,
      rejected: this.rejected,
      started: this.started,
      finished: this.finished,
      wasted: this.wasted,
      workedUs: this.workedUs,
      wastedUs: this.wastedUs,
      queueMean: this.queueUs / widthUs,
      queueMax: this.queueMax,
      busyUs: this.busyUs,
      capacityUs: this.capacityUs,
      saturation: this.capacityUs === 0 ? 0 : this.busyUs / this.capacityUs,
      breakers: this.breakers,
    };
    this.callsStarted = this.ok = this.failed = this.unknown = 0;
    this.tries = this.retries = 0;
    this.arrived = this.rejected = this.started = this.finished = this.wasted = 0;
    this.workedUs = this.wastedUs = 0;
    this.queueUs = this.busyUs = this.capacityUs = this.queueMax = 0;
    this.latenciesUs = [];
    return load;
  }
}

/** Feeds trace entries to a meter, and collects what it reports in buckets. */
export class MetricsAccumulator implements LoadListener {
  /** The time of the current entry. */
  private nowUs: Micros = 0;
  private endUs: Micros;
  private closedBuckets: Bucket[] = [];
  /** The last result, reused until a bucket is added. */
  private cached: Metrics | null = null;
  /** The last result for a time beyond the last entry. Any new entry invalidates it. */
  private projected: Metrics | null = null;

  constructor(
    private readonly meter: Meter,
    private readonly nodes: readonly NodeId[],
    private readonly widthUs: Micros,
    private readonly counters: ReadonlyMap<NodeId, NodeCounter> = new Map(
      nodes.map((node) => [node, new NodeCounter(0)]),
    ),
  ) {
    this.endUs = widthUs;
  }

  addEntry(entry: Entry): void {
    if (entry.at >= this.endUs) this.close(entry.at);
    this.nowUs = entry.at;
    this.projected = null;
    this.meter.process(entry, this);
    // A crash clears the node's queue and work, whatever the meter reports.
    if (entry.type === 'crashed' && entry.node !== null) this.getCounter(entry.node).crash(entry.at);
  }

  /**
   * Returns the buckets that are complete at `untilUs`. All earlier entries must have been added. The result
   * keeps its identity until a bucket is added.
   */
  getMetrics(untilUs: Micros): Metrics {
    const { widthUs, nodes } = this;
    const completeCount = Math.max(0, Math.floor(untilUs / widthUs));
    if (completeCount > this.closedBuckets.length) {
      // Close the buckets on a copy, since entries may still arrive for them.
      if (this.projected?.buckets.length === completeCount) return this.projected;
      const counters = new Map([...this.counters].map(([node, counter]) => [node, counter.copy()]));
      const projection = new MetricsAccumulator(this.meter, nodes, widthUs, counters);
      projection.endUs = this.endUs;
      projection.closedBuckets = [...this.closedBuckets];
      projection.close(untilUs);
      this.projected = projection.getMetrics(untilUs);
      return this.projected;
    }
    if (this.cached?.buckets.length !== completeCount) {
      this.cached = { widthUs, nodes, buckets: this.closedBuckets.slice(0, completeCount) };
    }
    return this.cached;
  }

  /** Closes every bucket that ends at or before `untilUs`. */
  private close(untilUs: Micros): void {
    const { widthUs } = this;
    for (; this.endUs <= untilUs; this.endUs += widthUs) {
      const nodes: Record<NodeId, NodeLoad> = {};
      for (const [node, counter] of this.counters) nodes[node] = counter.close(this.endUs, widthUs);
      this.closedBuckets.push({ fromUs: this.endUs - widthUs, toUs: this.endUs, nodes });
    }
  }

  private getCounter(node: NodeId): NodeCounter {
    return this.counters.get(node) as NodeCounter;
  }

  onCallStart(node: NodeId): void {
    this.getCounter(node).recordCallStart();
  }
  onCallEnd(node: NodeId, outcome: Outcome, latencyUs: Micros): void {
    this.getCounter(node).recordCallEnd(outcome, latencyUs);
  }
  onAttempt(from: NodeId, _to: NodeId, nth: number): void {
    this.getCounter(from).recordAttempt(nth);
  }
  onArrival(node: NodeId): void {
    this.getCounter(node).recordArrival(this.nowUs);
  }
  onRejection(node: NodeId): void {
    this.getCounter(node).recordRejection(this.nowUs);
  }
  onWorkStart(node: NodeId): void {
    this.getCounter(node).recordWorkStart(this.nowUs);
  }
  onWorkEnd(node: NodeId, busyUs: Micros, isUseful: boolean): void {
    this.getCounter(node).recordWorkEnd(this.nowUs, busyUs, isUseful);
  }
  onWorkerCount(node: NodeId, workers: number): void {
    this.getCounter(node).setWorkers(this.nowUs, workers);
  }
  onBreakerChange(node: NodeId, target: NodeId, mode: string): void {
    this.getCounter(node).setBreaker(target, mode);
  }
}

/**
 * Creates the accumulator for a protocol, or returns null if it doesn't report load.
 * @throws {SimulationError} If `widthUs` is not a positive integer.
 */
export function createMetricsAccumulator(
  module: Pick<ProtocolModule, 'meter'>,
  config: SimulationConfig,
  widthUs: Micros,
): MetricsAccumulator | null {
  const { meter } = module;
  if (!meter) return null;
  if (!Number.isSafeInteger(widthUs) || widthUs < 1) {
    throw new SimulationError('The bucket width must be a positive whole number of microseconds.');
  }
  const nodes = config.nodes.map(({ id }) => id);
  return new MetricsAccumulator(meter(config), nodes, widthUs);
}

const MAX_BUCKETS = 120;

/** Returns the smallest width in microseconds (1, 2 or 5 times a power of ten) that gives at most 120 buckets. */
export function getDefaultBucketWidth(lengthUs: Micros): Micros {
  for (let power = 1_000; ; power *= 10) {
    for (const factor of [1, 2, 5]) {
      if (factor * power * MAX_BUCKETS >= lengthUs) return factor * power;
    }
  }
}
