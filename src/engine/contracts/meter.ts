/**
 * Load measurement for protocols with workers and queues. A meter turns trace entries into load events;
 * `engine/metrics` aggregates them.
 */

import type { Entry, Micros, NodeId, Outcome, SimulationConfig } from '#/engine/sim';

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
}

export type MeterFactory = (config: SimulationConfig) => Meter;
