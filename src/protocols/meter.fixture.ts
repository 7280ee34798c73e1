/** Test helpers that total a meter's events per node, for comparison with the nodes' own counters. */

import fc from 'fast-check';
import { it } from 'vitest';
import type { LoadListener } from '#/engine/contracts/meter';
import type { ProtocolModule } from '#/engine/contracts/module';
import { getNodeState } from '#/engine/contracts/selectors';
import {
  type Micros,
  type NodeId,
  type NodeView,
  type Outcome,
  Simulation,
  type SimulationConfig,
} from '#/engine/sim';

export interface NodeCounters {
  callsStarted: number;
  ok: number;
  failed: number;
  unknown: number;
  /** The total duration of calls that ended `ok`. */
  durationUs: Micros;
  attempts: number;
  arrived: number;
  rejected: number;
  rejectedFromQueue: number;
  started: number;
  waitedUs: Micros;
  finished: number;
  busyUs: Micros;
  useful: number;
  workers: number;
  breaker: string;
}

const createCounters = (): NodeCounters => ({
  callsStarted: 0,
  ok: 0,
  failed: 0,
  unknown: 0,
  durationUs: 0,
  attempts: 0,
  arrived: 0,
  rejected: 0,
  rejectedFromQueue: 0,
  started: 0,
  waitedUs: 0,
  finished: 0,
  busyUs: 0,
  useful: 0,
  workers: 0,
  breaker: 'closed',
});

export class CountingListener implements LoadListener {
  private readonly nodes = new Map<NodeId, NodeCounters>();

  getCounters(node: NodeId): NodeCounters {
    let counters = this.nodes.get(node);
    if (counters === undefined) {
      counters = createCounters();
      this.nodes.set(node, counters);
    }
    return counters;
  }
  /** Resets a node's counters, as a crash does. */
  reset(node: NodeId): void {
    const { workers } = this.getCounters(node);
    this.nodes.set(node, { ...createCounters(), workers });
  }
  onCallStart(node: NodeId): void {
    this.getCounters(node).callsStarted++;
  }
  onCallEnd(node: NodeId, outcome: Outcome, durationUs: Micros): void {
    const counters = this.getCounters(node);
    counters[outcome]++;
    if (outcome === 'ok') counters.durationUs += durationUs;
  }
  onAttempt(from: NodeId): void {
    this.getCounters(from).attempts++;
  }
  onArrival(node: NodeId): void {
    this.getCounters(node).arrived++;
  }
  onRejection(node: NodeId, wasQueued: boolean): void {
    this.getCounters(node).rejected++;
    if (wasQueued) this.getCounters(node).rejectedFromQueue++;
  }
  onWorkStart(node: NodeId, waitedUs: Micros): void {
    this.getCounters(node).started++;
    this.getCounters(node).waitedUs += waitedUs;
  }
  onWorkEnd(node: NodeId, busyUs: Micros, isUseful: boolean): void {
    this.getCounters(node).finished++;
    this.getCounters(node).busyUs += busyUs;
    if (isUseful) this.getCounters(node).useful++;
  }
  onWorkerCount(node: NodeId, workers: number): void {
    this.getCounters(node).workers = workers;
  }
  onBreakerChange(node: NodeId, _target: NodeId, mode: string): void {
    this.getCounters(node).breaker = mode;
  }
}

export interface MeteredRun {
  readonly simulation: Simulation;
  readonly listener: CountingListener;
}

/** Creates a simulation whose trace is fed to the protocol's meter. */
export function createMeteredRun(
  { protocol, meter: createMeter }: ProtocolModule,
  config: SimulationConfig,
): MeteredRun {
  if (!createMeter) throw new Error(`${protocol.name} has no meter.`);
  const [meter, listener] = [createMeter(config), new CountingListener()];
  const simulation = new Simulation(config, protocol, {
    trace: null,
    sink(entry) {
      meter.process(entry, listener);
      if (entry.type === 'crashed') listener.reset(entry.node as NodeId);
    },
  });
  return { simulation, listener };
}

/** Defines a test that runs with random parameters and seeds, and calls `compare` after each run. */
export function itMatchesNodeCounters<P>(
  title: string,
  params: fc.Arbitrary<P>,
  createRun: (values: P, seed: number) => MeteredRun,
  compare: (run: MeteredRun) => void,
): void {
  it(title, () => {
    fc.assert(
      fc.property(params, fc.nat(), (values, seed) => {
        const run = createRun(values, seed);
        run.simulation.run();
        compare(run);
      }),
      { numRuns: 40 },
    );
  });
}

/** Returns a node's in-memory state, and throws if the node is down or absent. */
export function requireState<State>(node: NodeView | undefined): State {
  const state = getNodeState<State>(node);
  if (state === null) throw new Error(`${node?.id} is not running.`);
  return state;
}
