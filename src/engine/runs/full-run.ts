/**
 * Simulates a run from start to end in bounded memory, computing metrics along the way. It can advance in
 * batches.
 */

import type { ProtocolModule } from '#/engine/contracts';
import type { Metrics } from '#/engine/metrics/buckets';
import { createMetricsAccumulator, getDefaultBucketWidth } from '#/engine/metrics/metrics-accumulator';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { buildInteractiveConfig, getTimeLimit } from '#/engine/scenario/time-limit';
import {
  type Entry,
  type EntryOf,
  extractHistory,
  type HistoryEvent,
  type Micros,
  type OperationRecord,
  type RunCheckpoint,
  type RunHistory,
  type RunInput,
  Simulation,
  SimulationError,
  type View,
} from '#/engine/sim';

export interface FullRun {
  /** The scenario's nodes, with their labels. */
  readonly nodes: Scenario['nodes'];
  /** Null if the protocol doesn't report load metrics. */
  readonly metrics: Metrics | null;
  readonly view: View;
  readonly operations: readonly OperationRecord[];
  readonly history: readonly HistoryEvent[];
  /** What `extractHistory` makes of `history`. The result, the stage and the chart all read it. */
  readonly records: RunHistory;
  /** The end of the run, from which a repaired copy can go on. */
  readonly checkpoint: RunCheckpoint | null;
  /** The scripted and manual commands. Undefined for runs taken from the player. */
  readonly commands?: readonly EntryOf<'command'>[];
  /** Null if the trace was not retained. */
  readonly trace: readonly Entry[] | null;
}

export class IncrementalRun {
  private readonly simulation: Simulation;
  private readonly metricsUpTo: (at: number) => Metrics | null;
  private readonly history: HistoryEvent[] = [];
  /** The trace so far, or null once it exceeds the limit. */
  private trace: Entry[] | null;
  private nextInput = 0;
  private isFinished = false;
  private readonly limitUs: Micros;

  /**
   * @param inputs The user's commands, in order. One that is rejected when its time comes has no effect.
   * @param maxTraceEntries The trace is retained if it has at most this many entries.
   * @throws {SimulationError} If the variant is invalid.
   */
  constructor(
    private readonly scenario: Scenario,
    module: ProtocolModule,
    variant: Variant = {},
    private readonly inputs: readonly (RunInput | TimedCommand)[] = [],
    maxTraceEntries = 0,
  ) {
    this.trace = maxTraceEntries > 0 ? [] : null;
    this.limitUs = getTimeLimit(scenario, inputs);
    const interactive = buildInteractiveConfig(scenario, module, variant);
    const config = { ...interactive, stop: { ...interactive.stop, atUs: this.limitUs } };
    const load = createMetricsAccumulator(module, config, getDefaultBucketWidth(scenario.stop.atUs));
    this.metricsUpTo = (at) => load?.getMetrics(at) ?? null;
    const sink = (entry: Entry): void => {
      load?.addEntry(entry);
      if (this.trace && this.trace.push(entry) > maxTraceEntries) this.trace = null;
    };
    this.simulation = new Simulation(config, module.protocol, { trace: null, sink, history: this.history });
  }

  /**
   * Simulates up to `events` events and returns whether more remain.
   * @throws {SimulationError} If an input doesn't fit the run.
   */
  advance(events: number): boolean {
    for (let remaining = events; remaining > 0; remaining--) {
      const input = this.inputs[this.nextInput];
      if (input && this.isDue(input)) {
        this.simulation.apply(input.command, input.at);
        this.nextInput++;
      } else if (!this.simulation.next()) {
        if (input && 'index' in input)
          throw new SimulationError(`The run ends before its step at event ${input.index}.`);
        this.isFinished = true;
        return false;
      }
    }
    return true;
  }

  private isDue(input: RunInput | TimedCommand): boolean {
    if ('index' in input) return input.index === this.simulation.index;
    return (this.simulation.nextAt() ?? Number.POSITIVE_INFINITY) > input.at;
  }

  /** Returns the completed buckets, or null if the protocol doesn't report load metrics. */
  metrics(): Metrics | null {
    // If the event limit cut the run short, metrics end at its last event. Otherwise they extend to the stop
    // time.
    const { events } = this.scenario.stop;
    const isTruncated = events !== undefined && this.simulation.index >= events;
    return this.metricsUpTo(this.isFinished && !isTruncated ? this.limitUs : this.simulation.now);
  }

  result(): FullRun {
    const records = extractHistory(this.history);
    return {
      nodes: this.scenario.nodes,
      metrics: this.metrics(),
      view: this.simulation.view(),
      operations: records.operations,
      records,
      history: this.history,
      checkpoint: { config: this.simulation.core.config, state: this.simulation.checkpoint() },
      commands: this.history.filter((item) => item.type === 'command'),
      trace: this.trace,
    };
  }
}

/**
 * Simulates a whole run synchronously.
 * @throws {SimulationError} If the variant is invalid or an input doesn't fit the run.
 */
export function simulateFullRun(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant = {},
  inputs: readonly (RunInput | TimedCommand)[] = [],
  maxTraceEntries = 0,
): FullRun {
  const run = new IncrementalRun(scenario, module, variant, inputs, maxTraceEntries);
  while (run.advance(Number.MAX_SAFE_INTEGER));
  return run.result();
}
