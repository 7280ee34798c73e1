/**
 * A `Recording` for interactive use. It defers commands far into a run until the simulation reaches them, so
 * that a long run can be simulated in slices. It also catches simulation errors, such as a timer that fires
 * forever at one instant, and ends the run there.
 */

import type { Result } from '#/engine/results/result';
import type { TimedCommand } from '#/engine/scenario/faults';
import {
  type Command,
  type Entry,
  firstEntryId,
  type Micros,
  matchesPattern,
  type Pattern,
  type Protocol,
  Recording,
  type RecordingOptions,
  type RunEnding,
  type RunInput,
  type SimulationConfig,
  SimulationError,
} from '#/engine/sim';

/** A command to apply after `index` events or, if `index` is null, at the time `at`. */
interface PendingCommand {
  readonly index: number | null;
  readonly at: Micros;
  readonly command: Command;
}

/** The number of events that can be simulated at once without a noticeable delay. */
export const MAX_EVENTS_AT_OPENING = 40_000;

export class PlayerRecording extends Recording {
  /** See `PlayerState.revision`. */
  revision: number;
  /**
   * The error that stopped the run at its frontier, or null. Undefined while the base constructor replays inputs,
   * so that those errors reach the caller.
   */
  private error: string | null | undefined = null;
  /** Commands not yet applied, in order. */
  private pending: readonly PendingCommand[] = [];
  /** The scheduled commands that were rejected when their time came. */
  readonly skipped: TimedCommand[] = [];
  /** The first violation that was seen in an endless run, and at which position. */
  private violation: { readonly index: number; readonly result: Result } | null = null;

  constructor(
    config: SimulationConfig,
    protocol: Protocol,
    { steps = [], revision = 0, ...options }: RecordingOptions & { readonly revision?: number } = {},
  ) {
    const isEarly = (input: RunInput) => input.index <= MAX_EVENTS_AT_OPENING;
    super(config, protocol, { ...options, steps: steps.filter(isEarly) });
    this.pending = steps.filter((input) => !isEarly(input));
    this.revision = revision;
  }

  /** Schedules commands by time, and applies those that can be reached quickly. */
  schedule(steps: readonly Omit<PendingCommand, 'index'>[]): void {
    this.pending = steps.map(({ at, command }) => ({ index: null, at, command }));
    const last = steps.at(-1);
    if (last) this.advance(last.at, MAX_EVENTS_AT_OPENING);
  }

  /** Returns the error that stopped the run at its frontier, or null. */
  getError(): string | null {
    return this.error ?? null;
  }

  /**
   * Returns `result` if it is a violation, and remembers it. Otherwise prefers a violation that was seen
   * earlier in the run, because its evidence may have been forgotten.
   */
  keepViolation(index: number, result: Result): Result {
    const seen = this.violation && this.violation.index <= index ? this.violation.result : null;
    if (result.status !== 'violated') return seen ?? result;
    if (!seen) this.violation = { index, result };
    return result;
  }

  /** Returns the inputs, followed by the commands that the run has not reached yet. */
  plannedInputs(): readonly TimedCommand[] {
    return this.pending.length === 0 ? this.steps : [...this.steps, ...this.pending];
  }

  /** Returns the time of the last recorded event. */
  frontierTime(): Micros {
    return this.timeAt(this.frontier());
  }

  /** Returns true if events at or before `at` remain to be recorded. */
  hasEventsDueBy(at: Micros): boolean {
    return (this.nextAt() ?? Number.POSITIVE_INFINITY) <= at;
  }

  /** Returns `at`, or the frontier's time if the run is not yet recorded up to `at`. */
  clampToRecorded(at: Micros): Micros {
    return this.hasEventsDueBy(at) ? this.frontierTime() : at;
  }

  /** Returns the entry that matches a pattern, or null. Records only as many further events as it takes to find it. */
  advanceToMatch(pattern: Pattern, maxEvents: number, until?: Micros): Entry | null {
    let match = findRecordedMatch(this, pattern);
    for (let count = 0; match === null && count < maxEvents; count++) {
      const previous = this.frontier();
      const index = this.advance(until, 1);
      if (index === previous) break;
      if (this.entriesAt(index).some((entry) => matchesPattern(pattern, entry))) {
        match = findRecordedMatch(this, pattern);
      }
    }
    return match;
  }

  /**
   * Returns the full trace, history and final view of the run, without recording any further events. Returns
   * null if the run continues for more than `maxEvents` after its last command, or has yet to reach that command.
   */
  previewToEnd(maxEvents: number): RunEnding | null {
    const { steps, trace } = this;
    const remaining = (steps.at(-1)?.index ?? -1) + 1 + maxEvents - this.frontier();
    if (remaining < 0 || (this.pending.length > 0 && this.error === null)) return null;
    if (firstEntryId(trace) === 0) {
      try {
        return this.simulateAhead(remaining);
      } catch {
        // The simulation failed. Fall back to a copy of the recording, which stops at the last event before
        // the error.
      }
    }
    const copy = new PlayerRecording(this.config, this.protocol, { steps });
    const frontier = copy.advance(undefined, maxEvents);
    if (copy.nextAt() !== null) return null;
    const checkpoint = copy.error === null ? copy.checkpointAtFrontier() : null;
    return { trace: copy.trace, history: copy.historyAt(frontier), view: copy.viewAt(frontier), checkpoint };
  }

  override advance(until?: Micros, events?: number): number {
    if (this.error === undefined) return super.advance(until, events);
    if (this.error !== null) return this.frontier();
    try {
      return this.pending.length > 0 ? this.advanceWithPending(until, events) : super.advance(until, events);
    } catch (error) {
      this.error = getErrorMessage(error);
      return this.frontier();
    }
  }

  private advanceWithPending(until = Number.MAX_SAFE_INTEGER, events = Number.MAX_SAFE_INTEGER): number {
    let remaining = events;
    for (let [next] = this.pending; next !== undefined; [next] = this.pending) {
      const { index, at } = next;
      const from = this.frontier();
      super.advance(Math.min(until, at), Math.min(remaining, (index ?? Number.MAX_SAFE_INTEGER) - from));
      remaining -= this.frontier() - from;
      if (remaining <= 0 || at > until) return this.frontier();
      this.applyPending(next);
      remaining--;
    }
    return super.advance(until, remaining);
  }

  private applyPending({ index, at, command }: PendingCommand): void {
    const frontier = this.frontier();
    this.pending = this.pending.slice(1);
    if (index !== null && frontier < index)
      throw new SimulationError('The run ends before its last recorded command.');
    // A skipped command doesn't extend the run, so the next one may come too late.
    const limitUs = Math.max(this.config.stop?.atUs ?? at, this.viewAt(frontier).graceEndsAt);
    if (index !== null || at <= limitUs) {
      const rejection = super.applyCommand(frontier, at, command);
      if (rejection === null) return;
      if (index !== null) throw new SimulationError(`A recorded command cannot be replayed. ${rejection}`);
    }
    this.skipped.push({ at, command });
    this.revision++;
  }

  override nextAt(): Micros | null {
    if (this.error !== null) return null;
    const next = super.nextAt();
    const pendingAt = this.pending[0]?.at;
    return pendingAt === undefined ? next : Math.min(next ?? pendingAt, pendingAt);
  }

  /**
   * Turns a simulation error into a rejection. An accepted command replaces the rest of the run, with its pending
   * commands, its error and its violation.
   */
  override applyCommand(index: number, at: Micros, command: Command): string | null {
    try {
      const rejection = super.applyCommand(index, at, command);
      if (rejection !== null) return rejection;
    } catch (error) {
      return getErrorMessage(error);
    }
    this.forgetFuture(index);
    return null;
  }

  /** Discards the events and commands after a position. */
  discardAfter(index: number): void {
    this.truncate(index);
    this.forgetFuture(index);
  }

  private forgetFuture(index: number): void {
    this.pending = [];
    this.error = null;
    if (this.violation && this.violation.index > index) this.violation = null;
    this.revision++;
  }
}

const getErrorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/**
 * Returns the entry that matches a pattern, up to the frontier, or null. Also searches entries that were
 * evicted from the trace.
 */
function findRecordedMatch(recording: Recording, pattern: Pattern): Entry | null {
  let remaining = pattern.nth ?? 1;
  let match: Entry | null = null;
  recording.scanEntries((entry) => {
    if (!matchesPattern(pattern, entry) || --remaining > 0) return false;
    match = entry;
    return true;
  });
  return match;
}
