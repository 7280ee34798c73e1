/**
 * A seekable record of one run. A position is a count of events, and the frontier is the furthest position
 * simulated so far. A command before the frontier discards everything that was recorded after it.
 */

import type { SimulationConfig } from '../config';
import { SimulationError } from '../errors';
import type { Command } from '../faults/command';
import { MAX_TIME_US } from '../faults/validation';
import type { Protocol } from '../protocol';
import { type RunCheckpoint, Simulation } from '../runtime/simulation';
import { type Entry, type Fold, firstEntryId, isPinned, trimTrace } from '../trace/entry';
import type { HistoryEvent } from '../trace/run-history';
import type { Micros } from '../values';
import type { View } from '../view';
import {
  addCheckpoint,
  type Checkpoint,
  createEventLog,
  type EventLog,
  findCheckpoint,
  isCheckpointDue,
  type RunInput,
  sliceEventLog,
} from './event-log';
import { rebuild, replayTo, TraceReplayer } from './replay';

const MAX_CACHED_VIEWS = 32;
/** The maximum number of trimmed entries that `traceAt` regenerates. */
const MAX_REPLAYED_ENTRIES = 10_000;

export interface RecordingOptions {
  /** Steps to replay, for example from a share link. */
  readonly steps?: readonly RunInput[];
  /** Retains between `window` and twice that many entries. Defaults to all entries. */
  readonly window?: number;
}

/** What `Recording.forgetBefore` keeps of the events that it forgets. */
interface Retention {
  compactHistory(events: readonly HistoryEvent[]): readonly HistoryEvent[];
  compactPinnedEntries(entries: readonly Entry[]): readonly Entry[];
  /** All inputs are kept while there are at most this many. */
  readonly maxInputs: number;
}

export interface RunEnding {
  readonly trace: readonly Entry[];
  readonly history: readonly HistoryEvent[];
  readonly view: View;
  /** Null if the simulation failed. */
  readonly checkpoint: RunCheckpoint | null;
}

export class Recording<S = unknown> {
  private log: EventLog;
  private frontierSimulation: Simulation | null = null;
  private seekSimulation: Simulation | null = null;
  /** By position. */
  private readonly views = new Map<number, View>();
  private pinnedCache: { readonly source: readonly Entry[]; readonly list: readonly Entry[] } | null = null;
  private readonly replayer = new TraceReplayer(() => this.createSimulation());
  private fold: Fold<unknown> | null = null;
  private readonly window: number;

  constructor(
    readonly config: SimulationConfig,
    readonly protocol: Protocol,
    options: RecordingOptions = {},
  ) {
    this.window = options.window ?? Number.MAX_SAFE_INTEGER;
    const history: HistoryEvent[] = [];
    const simulation = this.createSimulation(history);
    this.log = createEventLog(simulation.trace, history, simulation.checkpoint());
    for (const input of options.steps ?? []) this.replayInput(input);
  }

  /** The commands that were applied, in order. */
  get steps(): readonly RunInput[] {
    return this.log.steps;
  }

  /** True if `forgetBefore` has dropped inputs, so that the run can't be replayed from its start. */
  get hasForgottenInputs(): boolean {
    return this.log.hasForgottenInputs;
  }

  /** The entries up to the frontier. A long run retains only the latest; see `firstEntryId`. */
  get trace(): readonly Entry[] {
    return this.log.trace;
  }

  /** The number of entries up to each position. */
  get entryCounts(): Pick<EventLog['entryCounts'], 'at' | 'findLastAtMost'> {
    return this.log.entryCounts;
  }

  get checkpoints(): readonly Checkpoint[] {
    return this.log.checkpoints;
  }

  /** Returns the furthest position simulated so far. */
  frontier(): number {
    return this.log.entryCounts.length - 1;
  }

  /** Returns the first position that can still be visited: 0, unless `forgetBefore` was called. */
  earliestIndex(): number {
    const { index } = this.log.checkpoints[0] as Checkpoint;
    // The event after the checkpoint is the first whose entries can be regenerated.
    return index === 0 ? 0 : index + 1;
  }

  /**
   * Frees the events up to the last checkpoint before `index`.
   * Folds and `scanEntries` need the whole run, and can't be used afterwards.
   */
  forgetBefore(index: number, retention: Retention): void {
    const { log } = this;
    const { history, pinnedEntries, steps } = log;
    const cut = findCheckpoint(log, index - 1).index;
    const countOld = (items: readonly { readonly event: number }[]) =>
      items.findLastIndex(({ event }) => event <= cut) + 1;
    log.checkpoints = log.checkpoints.filter((checkpoint) => checkpoint.index >= cut);
    // In place, because the frontier simulation appends to this array.
    history.unshift(...retention.compactHistory(history.splice(0, countOld(history))));
    const oldEntries = pinnedEntries.splice(0, countOld(pinnedEntries));
    log.pinnedEntries = [...retention.compactPinnedEntries(oldEntries), ...pinnedEntries];
    if (log.hasForgottenInputs || steps.length > retention.maxInputs) {
      const dropped = steps.splice(0, steps.findLastIndex((input) => input.index < cut) + 1);
      log.hasForgottenInputs ||= dropped.length > 0;
    }
  }

  timeAt(index: number): Micros {
    return this.log.times.at(index) ?? 0;
  }

  /** Returns the position after all events at or before a time, up to the frontier. */
  indexAt(at: Micros): number {
    return this.log.times.findLastAtMost(at);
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
        this.recordEvent(simulation);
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
    // Callers usually ask for the trace next. Regenerating a trimmed trace replays to this position anyway,
    // so do that first and reuse its simulation.
    const isTrimmed = (this.log.entryCounts.at(index) ?? 0) < firstEntryId(this.log.trace);
    if (isTrimmed) this.traceAt(index);
    const view = (this.replayer.simulationAt(this.log, index) ?? this.simulationAt(index)).view();
    this.views.set(index, view);
    if (this.views.size > MAX_CACHED_VIEWS) this.views.delete(this.views.keys().next().value as number);
    return view;
  }

  /**
   * Returns the entries up to a position, regenerating recent ones if they were trimmed. The first entry's id
   * is the number of entries omitted.
   */
  traceAt(index: number): readonly Entry[] {
    const { log } = this;
    this.assertPosition(index);
    const { trace } = log;
    const retainedCount = (log.entryCounts.at(index) as number) - firstEntryId(trace);
    const minCount = Math.min(this.window, MAX_REPLAYED_ENTRIES);
    if (firstEntryId(trace) === 0 || retainedCount >= minCount) return trace.slice(0, retainedCount);
    return this.replayer.entriesUpTo(log, index, minCount);
  }

  /**
   * Returns the entries that are never trimmed (see `isPinned`) up to a position. Repeated calls return the
   * same array while it is unchanged.
   */
  pinnedEntriesAt(index: number): readonly Entry[] {
    const { pinnedEntries } = this.log;
    const count = pinnedEntries.findLastIndex((entry) => entry.event <= index) + 1;
    const { pinnedCache } = this;
    if (pinnedCache?.source !== pinnedEntries || pinnedCache.list.length !== count) {
      this.pinnedCache = { source: pinnedEntries, list: pinnedEntries.slice(0, count) };
    }
    return (this.pinnedCache as { list: readonly Entry[] }).list;
  }

  /** Returns the raw history up to a position. */
  historyAt(index: number): readonly HistoryEvent[] {
    const { history } = this.log;
    return history.slice(0, history.findLastIndex(({ event }) => event <= index) + 1);
  }

  /** Returns the entries emitted by one event. */
  entriesAt(index: number): readonly Entry[] {
    const { log } = this;
    this.assertPosition(index);
    const [from, to] = [
      log.entryCounts.at(Math.max(0, index - 1)) as number,
      log.entryCounts.at(index) as number,
    ];
    const first = firstEntryId(log.trace);
    if (from >= first) return log.trace.slice(from - first, to - first);
    if (to === from) return [];
    const minCount = Math.max(to - from, Math.min(this.window, MAX_REPLAYED_ENTRIES));
    return this.replayer.lastEntries(log, index, minCount, to - from);
  }

  /** Visits every entry in order until `visit` returns true. A trimmed trace is replayed. */
  scanEntries(visit: (entry: Entry) => boolean): void {
    const { log } = this;
    if (firstEntryId(log.trace) === 0) {
      log.trace.some(visit);
      return;
    }
    let batch: Entry[] = [];
    const simulation = this.createSimulation();
    batch.push(...simulation.trace);
    simulation.restore(findCheckpoint(log, 0).state, batch);
    for (let index = 0; !batch.some(visit) && index < this.frontier(); ) {
      simulation.core.trace = batch = [];
      index = Math.min(index + 500, this.frontier());
      replayTo(simulation, log, index);
    }
  }

  /** Attaches a fold and feeds it all entries recorded so far. */
  attachFold(fold: Fold<S>): void {
    this.fold = fold as Fold<unknown>;
    const { log } = this;
    const foldState = fold.init();
    const pendingCheckpoints = [...log.checkpoints];
    const saveCheckpointsBefore = (until: number): void => {
      while ((pendingCheckpoints[0]?.index ?? until) < until)
        (pendingCheckpoints.shift() as Checkpoint).foldState = fold.copy(foldState);
    };
    this.scanEntries((entry) => {
      saveCheckpointsBefore(entry.event);
      fold.update(foldState, entry);
      return false;
    });
    saveCheckpointsBefore(Number.MAX_SAFE_INTEGER);
    log.foldState = foldState;
    if (this.frontierSimulation) this.connectFold(this.frontierSimulation);
  }

  /**
   * Simulates from the frontier to the end of the run, without recording anything.
   * @returns The retained trace followed by the new entries, the history and the final view. Null if the run doesn't end
   * within `maxEvents`.
   */
  protected simulateAhead(maxEvents: number): RunEnding | null {
    const { log } = this;
    const simulation = this.getFrontierSimulation();
    const state = simulation.checkpoint();
    const trace = [...log.trace];
    const history = [...log.history];
    // If an event throws, the simulation is left in an unknown state and must not be reused.
    this.frontierSimulation = null;
    simulation.core.trace = trace;
    simulation.core.history = history;
    simulation.core.sink = null;
    for (let count = 0; count < maxEvents && simulation.next(); ) count++;
    const outcome =
      simulation.nextAt() === null
        ? {
            trace,
            history,
            view: simulation.view(),
            checkpoint: { config: simulation.core.config, state: simulation.checkpoint() },
          }
        : null;
    simulation.restore(state, log.trace);
    simulation.core.history = log.history;
    this.connectFold(simulation);
    this.frontierSimulation = simulation;
    return outcome;
  }

  /** Returns a checkpoint after the last recorded event. */
  checkpointAtFrontier(): RunCheckpoint {
    const simulation = this.getFrontierSimulation();
    return { config: simulation.core.config, state: simulation.checkpoint() };
  }

  private connectFold(simulation: Simulation): void {
    const { fold, log } = this;
    if (fold) simulation.core.sink = (entry) => fold.update(log.foldState, entry);
  }

  /** The live, mutable state of the attached fold at the frontier. Null without a fold. */
  get foldState(): S | null {
    return this.log.foldState as S | null;
  }

  private recomputeFold(index: number): unknown {
    const { fold, log } = this;
    if (!fold) return null;
    const foldState = fold.copy(findCheckpoint(log, index).foldState);
    const simulation = this.createSimulation();
    simulation.core.sink = (entry) => fold.update(foldState, entry);
    rebuild(simulation, log, index);
    return foldState;
  }

  /** Returns the reason a command would be rejected at a position, or null. */
  validateCommand(index: number, command: Command): string | null {
    return this.simulationAt(index).validateCommand(command);
  }

  /**
   * Applies a command as the event after a position, in place of everything that was recorded after it.
   * @param at A virtual time between the event at `index` and the next one.
   * @returns Why the command was rejected, in which case the recording is unchanged; null on success.
   * @throws {SimulationError} If `at` is out of that range, or a handler fails. The recording is unchanged.
   */
  applyCommand(index: number, at: Micros, command: Command): string | null {
    const rejection = this.validateCommand(index, command);
    if (rejection !== null) return rejection;
    const { log } = this;
    if (index < this.frontier()) this.truncate(index);
    try {
      this.replayInput({ index, at, command });
    } catch (error) {
      this.replaceLog(log);
      throw error;
    }
    return null;
  }

  protected truncate(index: number): void {
    const trace = this.traceAt(index).slice();
    trimTrace(trace, this.window);
    this.replaceLog(sliceEventLog(this.log, index, trace, this.recomputeFold(index)));
  }

  private replaceLog(log: EventLog): void {
    this.log = log;
    this.frontierSimulation = null;
    this.seekSimulation = null;
    this.views.clear();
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
      this.log.steps.push(input);
      this.recordEvent(simulation);
    });
  }

  /** Runs an action on the frontier simulation. If it throws, the partial event is rolled back. */
  private withFrontier(action: (simulation: Simulation) => void): void {
    try {
      action(this.getFrontierSimulation());
    } catch (error) {
      const { log } = this;
      this.frontierSimulation = null;
      log.trace.length = (log.entryCounts.at(-1) as number) - firstEntryId(log.trace);
      log.history.length = this.historyAt(this.frontier()).length;
      log.foldState = this.recomputeFold(this.frontier());
      throw error;
    }
  }

  private recordEvent(simulation: Simulation): void {
    const { log } = this;
    const { trace } = log;
    for (
      let i = trace.length - (simulation.entries - (log.entryCounts.at(-1) as number));
      i < trace.length;
      i++
    ) {
      if (isPinned(trace[i] as Entry)) log.pinnedEntries.push(trace[i] as Entry);
    }
    log.entryCounts.push(simulation.entries);
    log.times.push(simulation.now);
    trimTrace(trace, this.window);
    if (isCheckpointDue(log, simulation.index)) {
      addCheckpoint(log, simulation.index, simulation.checkpoint(), this.fold?.copy(log.foldState) ?? null);
    }
  }

  /** Returns the simulation at the frontier, which appends to the log's trace. */
  private getFrontierSimulation(): Simulation {
    if (this.frontierSimulation) return this.frontierSimulation;
    const simulation = this.createSimulation();
    rebuild(simulation, this.log, this.frontier());
    simulation.core.trace = this.log.trace;
    simulation.core.history = this.log.history;
    this.connectFold(simulation);
    this.frontierSimulation = simulation;
    return simulation;
  }

  private assertPosition(index: number): void {
    if (index >= 0 && index < this.earliestIndex())
      throw new SimulationError(`The recording has forgotten event ${index}.`);
    if (index < 0 || index > this.frontier())
      throw new SimulationError(`The run has been recorded to event ${this.frontier()}, not to ${index}.`);
  }

  /** Returns a simulation at a position, for reading only. Replays from the last lookup or nearest checkpoint. */
  private simulationAt(index: number): Simulation {
    this.assertPosition(index);
    const { log, frontierSimulation, seekSimulation } = this;
    if (frontierSimulation?.index === index) return frontierSimulation;
    const simulation = seekSimulation ?? this.createSimulation();
    const canContinue =
      seekSimulation && findCheckpoint(log, index).index <= simulation.index && simulation.index <= index;
    if (canContinue) replayTo(simulation, log, index);
    else rebuild(simulation, log, index);
    this.seekSimulation = simulation;
    return simulation;
  }

  private createSimulation(history?: HistoryEvent[]): Simulation {
    return new Simulation(this.config, this.protocol, history && { history });
  }
}
