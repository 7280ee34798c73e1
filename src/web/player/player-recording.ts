/**
 * A `Recording` for interactive use. It defers commands far into a run until the simulation reaches them, so
 * that a long run can be simulated in slices. It also catches simulation errors, such as a timer that fires
 * forever at one instant, and ends the branch there.
 */

import type { TimedCommand } from '#/engine/scenario/faults';
import type { Result } from '#/engine/scenario/result';
import {
  type Command,
  type CommandResult,
  type Entry,
  firstEntryId,
  type Micros,
  matchesPattern,
  type Pattern,
  type Protocol,
  Recording,
  type RecordingOptions,
  type RunEnding,
  type SimulationConfig,
  SimulationError,
  type Step,
} from '#/engine/sim';

/** A command to apply after `index` events or, if `index` is null, at the time `at`. */
interface PendingCommand {
  readonly index: number | null;
  readonly at: Micros;
  readonly command: Command;
}

export type CommandStep = Extract<Step, { readonly command: Command }>;

/** The number of events that can be simulated at once without a noticeable delay. */
export const MAX_EVENTS_AT_OPENING = 40_000;

export class PlayerRecording extends Recording {
  /**
   * Error messages by branch. Undefined while the base constructor replays steps, so that those errors reach
   * the caller.
   */
  private readonly errors: Map<number, string> | undefined = new Map();
  /** Commands not yet applied to branch 0, in order. */
  private pending: readonly PendingCommand[] = [];
  private isApplyingPending = false;
  /** The scheduled commands that were rejected when their time came. */
  readonly skipped: TimedCommand[] = [];
  /** The first violation that was seen on each branch of an endless run, and at which position. */
  private readonly violations = new Map<number, { readonly index: number; readonly result: Result }>();

  constructor(
    config: SimulationConfig,
    protocol: Protocol,
    { steps = [], ...options }: RecordingOptions<unknown> & { readonly steps?: readonly Step[] } = {},
  ) {
    const isEarly = (step: Step) => step.index <= MAX_EVENTS_AT_OPENING;
    super(config, protocol, { ...options, steps: steps.filter(isEarly) });
    this.pending = steps.filter((step) => !isEarly(step)).filter((step) => 'command' in step);
  }

  /** Schedules commands on branch 0 by time, and applies those that can be reached quickly. */
  schedule(steps: readonly Omit<PendingCommand, 'index'>[]): void {
    this.pending = steps.map(({ at, command }) => ({ index: null, at, command }));
    const last = steps.at(-1);
    if (last) this.advance(0, last.at, MAX_EVENTS_AT_OPENING);
  }

  /** Returns the error that stopped a branch at its frontier, or null. */
  getError(branch: number): string | null {
    return this.errors?.get(branch) ?? null;
  }

  /**
   * Returns `result` if it is a violation, and remembers it. Otherwise prefers a violation that was seen
   * earlier in the run, because its evidence may have been forgotten.
   */
  keepViolation(branch: number, index: number, result: Result): Result {
    const seen = this.findViolation(branch, index);
    if (result.status !== 'violated') return seen ?? result;
    if (!seen) this.violations.set(branch, { index, result });
    return result;
  }

  private findViolation(id: number, index: number): Result | null {
    const violation = this.violations.get(id);
    if (violation && violation.index <= index) return violation.result;
    const { parent, forkedAt } = this.branch(id);
    return parent === null ? null : this.findViolation(parent, Math.min(index, forkedAt));
  }

  commandSteps(branch: number): readonly CommandStep[] {
    return this.branch(branch).steps.filter((step) => 'command' in step);
  }

  /** Returns a branch's steps, followed by the commands that it has not reached yet. */
  plannedSteps(branch: number): readonly (Step | TimedCommand)[] {
    const { steps } = this.branch(branch);
    if (branch !== 0 || this.pending.length === 0) return steps;
    return [...steps, ...this.pending.map(({ at, command }) => ({ at, command }))];
  }

  /** Returns the time of the last recorded event. */
  frontierTime(branch: number): Micros {
    return this.timeAt(branch, this.frontier(branch));
  }

  /** Returns true if events at or before `at` remain to be recorded. */
  hasEventsDueBy(branch: number, at: Micros): boolean {
    return (this.nextAt(branch) ?? Number.POSITIVE_INFINITY) <= at;
  }

  /** Returns `at`, or the frontier's time if the branch is not yet recorded up to `at`. */
  clampToRecorded(branch: number, at: Micros): Micros {
    return this.hasEventsDueBy(branch, at) ? this.frontierTime(branch) : at;
  }

  /** Returns the entry that matches a pattern, or null. Records only as many further events as it takes to find it. */
  advanceToMatch(branch: number, pattern: Pattern, maxEvents: number, until?: Micros): Entry | null {
    let match = findRecordedMatch(this, branch, pattern);
    for (let count = 0; match === null && count < maxEvents; count++) {
      const previous = this.frontier(branch);
      const index = this.advance(branch, until, 1);
      if (index === previous) break;
      if (this.entriesAt(branch, index).some((entry) => matchesPattern(pattern, entry))) {
        match = findRecordedMatch(this, branch, pattern);
      }
    }
    return match;
  }

  /**
   * Returns the full trace, history and final view of a branch, without recording any further events on it. Returns
   * null if the run continues for more than `maxEvents` after its last command.
   */
  previewToEnd(branch: number, maxEvents: number): RunEnding | null {
    const { steps, trace } = this.branch(branch);
    const remaining = (steps.at(-1)?.index ?? -1) + 1 + maxEvents - this.frontier(branch);
    if (remaining < 0) return null;
    if (firstEntryId(trace) === 0) {
      try {
        return this.simulateAhead(branch, remaining);
      } catch {
        // The simulation failed. Fall back to a copy of the recording, which stops at the last event before
        // the error.
      }
    }
    const copy = new PlayerRecording(this.config, this.protocol, { steps });
    const frontier = copy.advance(0, undefined, maxEvents);
    const { trace: fullTrace, history } = copy.branch(0);
    if (copy.nextAt(0) !== null) return null;
    const checkpoint = copy.errors?.has(0) ? null : copy.checkpointAtFrontier(0);
    return { trace: fullTrace, history, view: copy.viewAt(0, frontier), checkpoint };
  }

  override advance(branch: number, until?: Micros, events?: number): number {
    if (!this.errors) return super.advance(branch, until, events);
    if (this.errors.has(branch)) return this.frontier(branch);
    try {
      return branch === 0 && this.pending.length > 0
        ? this.advanceWithPending(until, events)
        : super.advance(branch, until, events);
    } catch (error) {
      this.errors.set(branch, getErrorMessage(error));
      return this.frontier(branch);
    }
  }

  private advanceWithPending(until = Number.MAX_SAFE_INTEGER, events = Number.MAX_SAFE_INTEGER): number {
    let remaining = events;
    for (let [next] = this.pending; next !== undefined; [next] = this.pending) {
      const { index, at } = next;
      const from = this.frontier(0);
      super.advance(0, Math.min(until, at), Math.min(remaining, (index ?? Number.MAX_SAFE_INTEGER) - from));
      remaining -= this.frontier(0) - from;
      if (remaining <= 0 || at > until) return this.frontier(0);
      this.applyPending(next);
      remaining--;
    }
    return super.advance(0, until, remaining);
  }

  private applyPending({ index, at, command }: PendingCommand): void {
    const frontier = this.frontier(0);
    this.pending = this.pending.slice(1);
    if (index !== null && frontier < index)
      throw new SimulationError('The run ends before its last recorded command.');
    // A skipped command doesn't extend the run, so the next one may come too late.
    const limitUs = Math.max(this.config.stop?.atUs ?? at, this.viewAt(0, frontier).graceEndsAt);
    if (index === null && at > limitUs) {
      this.skipped.push({ at, command });
      return;
    }
    this.isApplyingPending = true;
    try {
      const { rejection } = super.applyCommand(0, frontier, at, command);
      if (rejection === null) return;
      if (index !== null) throw new SimulationError(`A recorded command cannot be replayed. ${rejection}`);
      this.skipped.push({ at, command });
    } finally {
      this.isApplyingPending = false;
    }
  }

  override nextAt(branch: number): Micros | null {
    if (this.errors?.has(branch)) return null;
    const next = super.nextAt(branch);
    const pendingAt = branch === 0 ? this.pending?.[0]?.at : undefined;
    return pendingAt === undefined ? next : Math.min(next ?? pendingAt, pendingAt);
  }

  /** While branch 0 has pending commands, a new command would come before them, so it must start a new branch. */
  protected override isAtFrontier(branch: number, index: number): boolean {
    return (
      super.isAtFrontier(branch, index) &&
      (branch !== 0 || this.isApplyingPending || this.pending.length === 0)
    );
  }

  /**
   * Turns a simulation error into a rejection. An accepted command clears the branch's error, because it may
   * have removed the cause.
   */
  override applyCommand(branch: number, index: number, at: Micros, command: Command): CommandResult {
    try {
      const result = super.applyCommand(branch, index, at, command);
      if (result.rejection === null) this.errors?.delete(result.branch);
      return result;
    } catch (error) {
      return { branch, index, rejection: getErrorMessage(error) };
    }
  }
}

const getErrorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/**
 * Returns the entry that matches a pattern, up to the frontier, or null. Also searches entries that were
 * evicted from the trace.
 */
function findRecordedMatch(recording: Recording, branch: number, pattern: Pattern): Entry | null {
  let remaining = pattern.nth ?? 1;
  let match: Entry | null = null;
  recording.scanEntries(branch, (entry) => {
    if (!matchesPattern(pattern, entry) || --remaining > 0) return false;
    match = entry;
    return true;
  });
  return match;
}
