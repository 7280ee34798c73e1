/**
 * An append-only, seekable record of one run. A position is a count of events, and the frontier is the furthest
 * position simulated so far. The whole trace is retained, so callers limit the number of events.
 */

import type { SimulationConfig } from '../config';
import { SimulationError } from '../errors';
import type { Command } from '../faults/command';
import { MAX_TIME_US } from '../faults/validation';
import type { Protocol } from '../protocol';
import { type RunCheckpoint, Simulation } from '../runtime/simulation';
import type { Entry, EntryType } from '../trace/entry';
import type { HistoryEvent } from '../trace/run-history';
import type { Micros } from '../values';
import type { View } from '../view';
import { Checkpoints } from './checkpoints';

const MAX_CACHED_VIEWS = 32;

/** Rare entries that are also listed apart, so that a frame needn't search the trace for them. */
const PINNED_TYPES: ReadonlySet<EntryType> = new Set([
  'command',
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'slowed',
  'clock changed',
]);

/**
 * An input to a run: a command that is applied after `index` events, at a virtual time.
 * Fields that list inputs are called `steps`, as in share links and saved runs.
 */
export interface RunInput {
  readonly index: number;
  readonly at: Micros;
  readonly command: Command;
}

export class Recording {
  private readonly inputs: RunInput[] = [];
  private readonly entries: Entry[];
  private readonly history: HistoryEvent[] = [];
  private readonly pinnedEntries: Entry[] = [];
  private pinnedCache: readonly Entry[] = [];
  /** The entry count and the virtual time at each position. */
  private readonly counts: number[] = [];
  private readonly times: Micros[] = [];
  private readonly checkpoints = new Checkpoints();
  /** By position. */
  private readonly views = new Map<number, View>();
  private frontierSimulation: Simulation | null = null;
  private seekSimulation: Simulation | null = null;

  /** @param options.steps Inputs to replay, for example from a share link. */
  constructor(
    readonly config: SimulationConfig,
    readonly protocol: Protocol,
    options: { readonly steps?: readonly RunInput[] } = {},
  ) {
    const simulation = new Simulation(config, protocol, { history: this.history });
    this.entries = [...simulation.trace];
    this.recordPosition(simulation);
    for (const input of options.steps ?? []) this.replayInput(input);
  }

  /** The commands that were applied, in order. */
  get steps(): readonly RunInput[] {
    return this.inputs;
  }

  /** The entries up to the frontier, indexed by id. */
  get trace(): readonly Entry[] {
    return this.entries;
  }

  /** The commands, and the changes to a node's status or clock, up to the frontier. */
  get pinnedTrace(): readonly Entry[] {
    return this.pinnedEntries;
  }

  /** The number of entries up to each position. */
  get entryCounts(): readonly number[] {
    return this.counts;
  }

  /** Returns the furthest position simulated so far. */
  frontier(): number {
    return this.counts.length - 1;
  }

  timeAt(index: number): Micros {
    return this.times.at(index) ?? 0;
  }

  /** Returns the position after all events at or before a time, up to the frontier. */
  indexAt(at: Micros): number {
    let low = 0;
    let high = this.frontier();
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.timeAt(middle) <= at) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /** Returns the time of the next event after the frontier, or null if the run is over. */
  nextAt(): Micros | null {
    return this.getFrontierSimulation().nextAt();
  }

  /** Runs up to `events` events, stopping at virtual time `until`. Returns the new frontier. */
  advance(until: Micros = MAX_TIME_US, events = Number.MAX_SAFE_INTEGER): number {
    this.withFrontier((simulation) => {
      for (let remaining = events; remaining > 0; remaining--) {
        const at = simulation.nextAt();
        if (at === null || at > until) break;
        simulation.next();
        this.recordPosition(simulation);
      }
    });
    return this.frontier();
  }

  /**
   * Returns a snapshot of a position, which is safe to retain.
   * @throws {SimulationError} If the position is beyond the frontier.
   */
  viewAt(index: number): View {
    const cached = this.views.get(index);
    if (cached) return cached;
    const view = this.simulationAt(index).view();
    this.views.set(index, view);
    if (this.views.size > MAX_CACHED_VIEWS) this.views.delete(this.views.keys().next().value as number);
    return view;
  }

  /** Returns the entries up to a position. */
  traceAt(index: number): readonly Entry[] {
    this.assertPosition(index);
    return this.entries.slice(0, this.counts[index]);
  }

  /**
   * Returns the commands, and the changes to a node's status or clock, up to a position. Repeated calls return
   * the same array while it is unchanged.
   */
  pinnedEntriesAt(index: number): readonly Entry[] {
    const count = this.pinnedEntries.findLastIndex(({ event }) => event <= index) + 1;
    if (this.pinnedCache.length !== count) this.pinnedCache = this.pinnedEntries.slice(0, count);
    return this.pinnedCache;
  }

  /** Returns the raw history up to a position. */
  historyAt(index: number): readonly HistoryEvent[] {
    return this.history.slice(0, this.history.findLastIndex(({ event }) => event <= index) + 1);
  }

  /** Returns a checkpoint after the last recorded event. */
  checkpointAtFrontier(): RunCheckpoint {
    const simulation = this.getFrontierSimulation();
    return { config: simulation.core.config, state: simulation.checkpoint() };
  }

  /**
   * Applies a command as the event after the frontier.
   * @param at A virtual time between the last event and the next one.
   * @returns Why the command was rejected, in which case the recording is unchanged; null on success.
   * @throws {SimulationError} If `at` is out of that range, or a handler fails. The recording is unchanged.
   */
  applyCommand(at: Micros, command: Command): string | null {
    const rejection = this.getFrontierSimulation().validateCommand(command);
    if (rejection === null) this.replayInput({ index: this.frontier(), at, command });
    return rejection;
  }

  /**
   * Advances to an input and applies it.
   * @throws {SimulationError} If the input does not fit the run.
   */
  replayInput(input: RunInput): void {
    const missing = input.index - this.frontier();
    if (missing > 0 && this.advance(MAX_TIME_US, missing) < input.index)
      throw new SimulationError(`The run ends before its step at event ${input.index}.`);
    this.withFrontier((simulation) => {
      simulation.apply(input.command, input.at);
      this.inputs.push(input);
      this.recordPosition(simulation);
    });
  }

  /** Runs an action on the frontier simulation. If it throws, the partial event is rolled back. */
  private withFrontier(action: (simulation: Simulation) => void): void {
    try {
      action(this.getFrontierSimulation());
    } catch (error) {
      this.frontierSimulation = null;
      this.entries.length = this.counts.at(-1) as number;
      this.history.length = this.historyAt(this.frontier()).length;
      throw error;
    }
  }

  private recordPosition(simulation: Simulation): void {
    for (let id = this.counts.at(-1) ?? 0; id < this.entries.length; id++) {
      const entry = this.entries[id] as Entry;
      if (PINNED_TYPES.has(entry.type)) this.pinnedEntries.push(entry);
    }
    this.counts.push(this.entries.length);
    this.times.push(simulation.now);
    this.checkpoints.saveIfDue(simulation);
  }

  /** Returns the simulation at the frontier, which appends to the trace and the history. */
  private getFrontierSimulation(): Simulation {
    if (this.frontierSimulation) return this.frontierSimulation;
    const simulation = this.replayTo(this.frontier(), null);
    simulation.core.trace = this.entries;
    simulation.core.history = this.history;
    this.frontierSimulation = simulation;
    return simulation;
  }

  private assertPosition(index: number): void {
    if (index < 0 || index > this.frontier())
      throw new SimulationError(`The run has been recorded to event ${this.frontier()}, not to ${index}.`);
  }

  /** Returns a simulation at a position, for reading only. */
  private simulationAt(index: number): Simulation {
    this.assertPosition(index);
    if (this.frontierSimulation?.index === index) return this.frontierSimulation;
    this.seekSimulation = this.replayTo(index, this.seekSimulation);
    return this.seekSimulation;
  }

  /** Replays to a position from the nearest checkpoint, or from where `reused` is if that is nearer. */
  private replayTo(index: number, reused: Simulation | null): Simulation {
    const simulation = reused ?? new Simulation(this.config, this.protocol);
    const checkpoint = this.checkpoints.find(index);
    const canContinue = reused && checkpoint.index <= reused.index && reused.index <= index;
    if (!canContinue) simulation.restore(checkpoint.state, null);
    let inputIndex = this.inputs.findLastIndex((input) => input.index < simulation.index) + 1;
    while (simulation.index < index) {
      const input = this.inputs[inputIndex];
      if (input?.index === simulation.index) {
        simulation.apply(input.command, input.at);
        inputIndex++;
      } else if (!simulation.next())
        throw new SimulationError(`Replaying stopped at event ${simulation.index} of ${index}.`);
    }
    return simulation;
  }
}
