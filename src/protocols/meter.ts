/**
 * Load measurement for protocols with workers and queues. A meter turns trace entries into load events;
 * `scenario/metrics` aggregates them.
 */

import type { Entry, Micros, NodeId, Outcome, SimulationConfig, View } from '#/sim';

/** Receives load events. Each happens at the time of the entry being processed. */
export interface LoadListener {
  /** A user call started at this node. Retries are not calls. */
  onCallStart(node: NodeId): void;
  onCallEnd(node: NodeId, outcome: Outcome, durationUs: Micros): void;
  /** A request was sent. `attempt` counts from 1 within its call. */
  onAttempt(from: NodeId, to: NodeId, attempt: number): void;
  /** A request arrived at a node with workers. */
  onArrival(node: NodeId): void;
  /** A request was rejected, on arrival or from the queue. */
  onRejection(node: NodeId, wasQueued: boolean): void;
  /** A worker took a request from the queue. */
  onWorkStart(node: NodeId, waitedUs: Micros): void;
  /** A worker became free. The work is not useful if it failed or no user was still waiting for it. */
  onWorkEnd(node: NodeId, busyUs: Micros, isUseful: boolean): void;
  onWorkerCount(node: NodeId, workers: number): void;
  /** The circuit breaker that `node` holds for `target` entered `mode`. */
  onBreakerChange(node: NodeId, target: NodeId, mode: string): void;
}

/** A stateful reader of trace entries, which must be processed in order. */
export interface Meter {
  process(entry: Entry, listener: LoadListener): void;
  /** Returns an independent copy with the same state. */
  clone(): Meter;
}

export type MeterFactory = (config: SimulationConfig) => Meter;

/** A node's worker and queue occupancy at one point in time. */
export interface Gauge {
  /** May exceed `workers` just after the worker count was reduced. */
  readonly busy: number;
  readonly workers: number;
  /** The number of queued requests. */
  readonly waiting: number;
  readonly queueCapacity: number;
  /** The state of each worker. A null entry separates two pools. If omitted, only the queue is drawn. */
  readonly workerStates?: readonly (WorkerState | null)[];
}

/** A `blocked` worker is waiting for another service to reply. */
export type WorkerState = 'idle' | 'working' | 'blocked';

/** Returns a node's gauge, or null if the node has no workers or is down. */
export type GetGauge = (view: View, node: NodeId) => Gauge | null;

/** Creates one gauge for several pools that share `workers` and `queueCapacity`. */
export function createGauge(
  pools: readonly { readonly busy: number; readonly queue: readonly unknown[] }[],
  workers: number,
  queueCapacity: number,
): Gauge {
  const busy = pools.reduce((sum, pool) => sum + pool.busy, 0);
  const waiting = pools.reduce((sum, pool) => sum + pool.queue.length, 0);
  return { busy, workers, waiting, queueCapacity };
}
