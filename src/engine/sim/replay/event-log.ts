/**
 * The data of a recording: its inputs, its retained trace, and the checkpoints used for seeking. A
 * position is a count of events, and the frontier is the furthest position simulated so far.
 */

import type { Command } from '../faults/command';
import { type SimulationState, sizeOfState } from '../runtime/state';
import { type Entry, isPinned } from '../trace/entry';
import type { HistoryEvent } from '../trace/run-history';
import type { Micros } from '../values';
import { SortedColumn } from './sorted-column';

/**
 * An input to a run: a command that is applied after `index` events, at a virtual time.
 * Fields that list inputs are called `steps`, as in share links and saved runs.
 */
export interface RunInput {
  readonly index: number;
  readonly at: Micros;
  readonly command: Command;
}

export interface Checkpoint {
  readonly index: number;
  readonly state: SimulationState;
  /** The approximate number of values that this state does not share with other states. */
  readonly size: number;
  /** The state of the recording's `Fold` at this position. */
  foldState: unknown;
}

export interface EventLog {
  readonly steps: RunInput[];
  /** True if `Recording.forgetBefore` has dropped inputs, so that the run can't be replayed from its start. */
  hasForgottenInputs: boolean;
  /** The entries up to the frontier. Long runs retain only a suffix; see `firstEntryId`. */
  readonly trace: Entry[];
  /** Entries that are retained even after `trace` is trimmed; see `isPinned`. */
  pinnedEntries: Entry[];
  /** The raw history up to the frontier. Only `Recording.forgetBefore` shortens it. */
  readonly history: HistoryEvent[];
  /** The entry count and virtual time after each event, starting at position 0. */
  readonly entryCounts: SortedColumn;
  readonly times: SortedColumn;
  checkpoints: Checkpoint[];
  /** The minimum number of events between checkpoints. */
  checkpointSpacing: number;
  /** The earliest position of the next checkpoint. */
  nextCheckpointAt: number;
  /** The state of the recording's `Fold` at the frontier. */
  foldState: unknown;
}

const INITIAL_SPACING = 250;
/** If either limit is exceeded, every second checkpoint is dropped, at the cost of longer replays. */
const MAX_CHECKPOINTS = 200;
const MAX_CHECKPOINT_VALUES = 4_000_000;
/** Large states are checkpointed less often, so that copying stays a small share of the run time. */
const EVENTS_PER_VALUE = 0.25;

export function createEventLog(
  trace: readonly Entry[],
  history: readonly HistoryEvent[],
  state: SimulationState,
): EventLog {
  return {
    steps: [],
    hasForgottenInputs: false,
    trace: [...trace],
    pinnedEntries: trace.filter(isPinned),
    history: [...history],
    entryCounts: SortedColumn.of(trace.length),
    times: SortedColumn.of(0),
    checkpoints: [{ index: 0, state, size: sizeOfState(state), foldState: null }],
    checkpointSpacing: INITIAL_SPACING,
    nextCheckpointAt: 0,
    foldState: null,
  };
}

/**
 * Returns a copy of the first `index` events of a log.
 * @param trace The retained entries up to `index`.
 */
export function sliceEventLog(from: EventLog, index: number, trace: Entry[], foldState: unknown): EventLog {
  return {
    steps: from.steps.filter((input) => input.index < index),
    hasForgottenInputs: from.hasForgottenInputs,
    trace,
    pinnedEntries: from.pinnedEntries.filter((entry) => entry.event <= index),
    history: from.history.filter(({ event }) => event <= index),
    entryCounts: from.entryCounts.copyPrefix(index + 1),
    times: from.times.copyPrefix(index + 1),
    checkpoints: from.checkpoints.filter((c) => c.index <= index),
    checkpointSpacing: from.checkpointSpacing,
    nextCheckpointAt: index,
    foldState,
  };
}

/** Returns whether a checkpoint should be taken at this position. */
export const isCheckpointDue = ({ checkpointSpacing, nextCheckpointAt }: EventLog, index: number): boolean =>
  index % checkpointSpacing === 0 && index >= nextCheckpointAt;

/** Adds a checkpoint at the frontier, and thins out the checkpoints if they exceed the limits. */
export function addCheckpoint(
  log: EventLog,
  index: number,
  state: SimulationState,
  foldState: unknown,
): void {
  const size = sizeOfState(state);
  log.checkpoints.push({ index, state, size, foldState });
  log.nextCheckpointAt = index + Math.floor(size * EVENTS_PER_VALUE);
  for (;;) {
    const totalSize = log.checkpoints.reduce((sum, checkpoint) => sum + checkpoint.size, 0);
    const isWithinLimits = log.checkpoints.length <= MAX_CHECKPOINTS && totalSize <= MAX_CHECKPOINT_VALUES;
    if (isWithinLimits || log.checkpoints.length < 3) return;
    log.checkpointSpacing *= 2;
    log.checkpoints = log.checkpoints.filter(
      (checkpoint, i) => i === 0 || checkpoint.index % log.checkpointSpacing === 0,
    );
  }
}

/** Returns the last checkpoint at or before a position. */
export function findCheckpoint({ checkpoints }: EventLog, index: number): Checkpoint {
  let low = 0;
  let high = checkpoints.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((checkpoints[middle] as Checkpoint).index <= index) low = middle;
    else high = middle - 1;
  }
  return checkpoints[low] as Checkpoint;
}
