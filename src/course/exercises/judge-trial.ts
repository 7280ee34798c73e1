/** Runs a learner's program under one fault schedule, and judges the run. */

import { buildConfig } from '#/engine/scenario/build-config';
import { type Adversary, type FaultEvent, type FuzzCase, runTrial } from '#/engine/search/trial';
import {
  type Entry,
  extractHistory,
  type HistoryEvent,
  MAX_TIME_US,
  type Micros,
  type SimulationConfig,
  type View,
} from '#/engine/sim';
import type { CodeError } from './code-error';
import { getCheckResults } from './design/check-runner';
import type { Coverage } from './design/coverage';
import type { Declaration } from './design/declaration';
import { MAX_DESIGN_EVENTS, RunMonitor } from './design/run-monitor';
import type { RunFacts } from './exercise';
import {
  createScenario,
  DEFAULT_SEED,
  type ExerciseRun,
  getFaultFreeRun,
  getWorkload,
  HEALTHY_LATENCY,
} from './exercise-run';
import type { Program } from './program';
import { getProperties, getRunFacts, getSentence, NO_ERRORS } from './properties';

export interface DatedTrial extends FuzzCase {
  /** For a design that waits for a date: see `ExerciseRun.startUs`. The date has come by `minEndUs` of the run. */
  readonly calendar?: { readonly startUs: Micros; readonly minEndUs: Micros } | undefined;
}

export interface Violation {
  /** The property's name and its rule. */
  readonly property: string;
  readonly description: string;
  /** How the run breaks it. */
  readonly sentence: string;
  /** The line of an error in the code, from 1. */
  readonly line: number | null;
}

export interface TrialResult {
  readonly violation: Violation | null;
  readonly isSafetyViolation: boolean;
  /** See `Finding`. */
  readonly mistake?: CodeError | undefined;
  readonly steps: ExerciseRun['steps'];
  readonly events: number;
  readonly stoppedAt: Micros;
  /** The time limit that applied. A design's run has none, so this is the time up to which it was judged. */
  readonly endUs: Micros;
  /** Set for a design. */
  readonly coverage?: Coverage;
  /** True if a design's run needed too many events to finish. Only its safety has been judged. */
  readonly isCutShort?: boolean;
}

interface JudgeOptions {
  /** Defaults to `getTimeLimit` of the faults as they happened. A design uses it only with `stopAt: 'end'`. */
  readonly endUs?: Micros;
  /** The run doesn't end as settled before this time, nor before its last call. */
  readonly settlesAfterUs?: Micros;
  /** Receives the run's trace. */
  readonly trace?: Entry[];
  /** Needs `trace`. A run may be repeated with a later time limit, and then gets a new adversary. */
  readonly createAdversary?: () => Adversary;
  /**
   * For a run that is known to violate safety. `violation` checks after every event, and so stops exactly
   * there. `end` goes on until `endUs`.
   */
  readonly stopAt?: 'violation' | 'end';
  /** Accepts that a design is stuck without the long run that confirms it. */
  readonly skipsConfirmation?: boolean;
}

/** The least time that a solution gets after the last fault or call. */
const RECOVERY_US = 30_000_000;
export const MAX_EVENTS_PER_RUN = 150_000;
/** In characters. */
const MAX_CACHE_SIZE = 20_000_000;
const EVENTS_BETWEEN_CHECKS = 25;
const DESIGN_EVENTS_BETWEEN_CHECKS = 12;
/** A run with endless traffic ends once every property has held for this long after the last fault. */
const SETTLE_US = 700_000;

/** Ends the confirmation of a stuck run that keeps writing, because checks may compare every pair of entries. */
const MAX_CONFIRMATION_WORK = 400_000;
const SHORT_HISTORY = 200;
/** Beyond that length, a history is judged whenever it has grown by this factor, which keeps the total cost linear. */
const CHECK_GROWTH = 1.25;

const NO_VIOLATION = { violation: null, isSafetyViolation: false };

export function createConfig(
  { exercise, module }: Program,
  { seed, calls, calendar }: DatedTrial,
  endUs: Micros,
): SimulationConfig {
  const run = { ...getFaultFreeRun(exercise, []), startUs: calendar?.startUs };
  const config = buildConfig(createScenario(exercise, run), module);
  return { ...config, seed: seed ?? DEFAULT_SEED, workload: calls, stop: { atUs: endUs } };
}

/** A delay lasts until the delayed messages have arrived. */
export function getFaultEnd(fault: FaultEvent): Micros {
  if (!('command' in fault)) return fault.at + ('afterUs' in fault ? fault.afterUs : fault.byUs);
  const { at, command } = fault;
  if (command.verb === 'delay') return at + command.byUs;
  return at + (command.verb === 'rule' ? (command.rules.delayUs ?? 0) : 0);
}

export const getLastFaultEnd = ({ faults }: FuzzCase): Micros => Math.max(0, ...faults.map(getFaultEnd));

/** Leaves time for backoff that doubles without a limit: it waits at most as long as the outage lasted. */
export const getTimeLimit = (trial: FuzzCase): Micros =>
  RECOVERY_US + Math.max(2 * getLastFaultEnd(trial), trial.calls.at(-1)?.at ?? 0);

/**
 * Runs one trial until it violates a safety property, settles, or reaches its time limit.
 * @throws {CodeError} If a sandbox fails, the budget is used up, or a design's check has a mistake.
 */
export function judgeTrial(program: Program, trial: DatedTrial, options: JudgeOptions = {}): TrialResult {
  const outcome = (program.exercise.declaration ? judgeDesignTrial : judgeExerciseTrial)(
    program,
    trial,
    options,
  );
  if (outcome.mistake) throw outcome.mistake;
  return outcome;
}

/**
 * Returns the time at which the run without faults has ended.
 * @throws {CodeError} Like `judgeTrial`.
 */
export function findFaultFreeEnd(program: Program): Micros {
  const { seed, calls } = getFaultFreeRun(program.exercise);
  program.budget.refill();
  const trial = { seed, faults: [], calls: getWorkload(program.exercise, calls) };
  return Math.min(MAX_TIME_US, judgeTrial(program, trial).stoppedAt + SETTLE_US);
}

function judgeExerciseTrial(program: Program, trial: FuzzCase, options: JudgeOptions): TrialResult {
  let outcome = judgeWithTimeLimit(program, trial, options.endUs ?? getTimeLimit(trial), options);
  // A fault that waits for a message or a crash happens later than planned, which moves the time limit.
  while (options.endUs === undefined && outcome.violation && !outcome.isSafetyViolation) {
    const endUs = getTimeLimit({ ...trial, faults: outcome.steps });
    if (endUs <= outcome.endUs) break;
    options.trace?.splice(0);
    outcome = judgeWithTimeLimit(program, trial, endUs, options);
  }
  return outcome;
}

/** Returns the history that a new run should fill, and functions that judge it. */
function startRun({ exercise, cache }: Program) {
  if (cache.size > MAX_CACHE_SIZE) cache.clear();
  const { safety, liveness } = getProperties(exercise);
  const history: HistoryEvent[] = [];

  /** Safety depends only on the history, and held when the history had this length. */
  let safeLength = -1;
  let judgedRun: RunFacts | null = null;

  function findViolation(view: View, includesLiveness: boolean) {
    const isKnownSafe = history.length === safeLength;
    if (isKnownSafe && !includesLiveness) return NO_VIOLATION;
    const run = getRunFacts(exercise, extractHistory(history), view);
    if (!isKnownSafe) judgedRun = run;
    const isRequired = {
      'every-run': true,
      healed: includesLiveness && run.isHealed(),
      'fault-free': !history.some(({ type }) => type === 'command'),
    };
    const required = liveness.filter(
      ([, { requiredIn = 'healed' }]) => includesLiveness && isRequired[requiredIn],
    );
    for (const [index, [property, rule]] of [...safety, ...required].entries()) {
      if (index === safety.length) safeLength = history.length;
      const finding = isKnownSafe && index < safety.length ? null : rule.findViolation(run);
      const sentence = getSentence(finding);
      if (sentence === null) continue;
      const violation = { property, description: rule.description, sentence, line: run.error?.line ?? null };
      const mistake = typeof finding === 'string' ? undefined : finding?.mistake;
      return { violation, isSafetyViolation: index < safety.length, mistake };
    }
    safeLength = history.length;
    return NO_VIOLATION;
  }

  /** Returns what a design's checks have looked at so far. */
  function getCheckReads(): Coverage['checkReads'] {
    if (!exercise.declaration || !judgedRun) return [];
    return getCheckResults(exercise.declaration, cache, judgedRun).map(({ reads }) =>
      Object.fromEntries(reads),
    );
  }
  return { history, findViolation, getCheckReads };
}

/**
 * Returns what a design's run covers up to a time, whether or not its checks hold.
 * @throws {CodeError} Like `judgeTrial`.
 */
export const probeCoverage = (program: Program, trial: DatedTrial, endUs: Micros): Coverage =>
  judgeDesignTrial(program, trial, { endUs, stopAt: 'end' }).coverage;

/** Repeats a run that looks stuck for as long as it can afford. Returns a time by which it has recovered, if any. */
function findRecovery(program: Program, trial: DatedTrial, stuckAt: Micros): Micros | null {
  const { history, findViolation } = startRun(program);
  const maxWork = program.budget.spent + MAX_CONFIRMATION_WORK;
  let checkedLength = 0;
  function shouldStop(view: View): boolean {
    if (view.at <= stuckAt) return false;
    if (program.budget.spent > maxWork) return true;
    if (history.length <= Math.max(checkedLength, (checkedLength - SHORT_HISTORY) * CHECK_GROWTH))
      return false;
    checkedLength = history.length;
    const { violation, isSafetyViolation } = findViolation(view, true);
    return !violation || isSafetyViolation;
  }
  const checks = {
    properties: [],
    interval: DESIGN_EVENTS_BETWEEN_CHECKS,
    maxEvents: MAX_DESIGN_EVENTS,
    history,
    shouldStop,
  };
  const { view } = runTrial(
    createConfig(program, trial, MAX_TIME_US),
    program.module.protocol,
    trial.faults,
    checks,
  );
  const { violation, isSafetyViolation } = findViolation(view, true);
  // An endless loop may run into a limit, such as the size of a table. It was stuck all the same.
  return !violation || (isSafetyViolation && violation.property !== NO_ERRORS) ? view.at : null;
}

function judgeDesignTrial(program: Program, trial: DatedTrial, options: JudgeOptions) {
  const outcome = runUntilSettled(program, trial, options);
  if (!outcome.isStuck || !outcome.violation || options.skipsConfirmation) return outcome;
  const settlesAfterUs = findRecovery(program, trial, outcome.stoppedAt);
  if (settlesAfterUs === null) return outcome;
  options.trace?.splice(0);
  return runUntilSettled(program, trial, { ...options, settlesAfterUs });
}

/** Runs until the monitor finds that nothing could change the outcome any more. */
function runUntilSettled(
  program: Program,
  trial: DatedTrial,
  { endUs, settlesAfterUs = 0, trace = [], stopAt }: JudgeOptions,
): TrialResult & { readonly coverage: Coverage; readonly isStuck: boolean } {
  const { history, findViolation, getCheckReads } = startRun(program);
  const { code } = program.exercise.declaration as Declaration;
  const times = [...trial.calls.map(({ at }) => at), trial.calendar?.minEndUs ?? 0];
  const monitor = new RunMonitor(code, trial, [...times, ...trial.faults.map(getFaultEnd)], trace);
  const minEndUs = Math.max(settlesAfterUs, ...times);
  let pendingProperty: string | null = null;
  let isStuck = false;
  let isCutShort = false;
  function shouldStop(view: View, hasPendingFaults: boolean): boolean {
    if (stopAt === 'end') return false;
    if (findViolation(view, false).isSafetyViolation) return true;
    if (stopAt) return false;
    monitor.update();
    isCutShort = monitor.isTooLong();
    if (isCutShort) return true;
    if (hasPendingFaults || view.at <= minEndUs || !monitor.isSettled()) return false;
    // A link that is slow at random delays messages without a command, so the monitor doesn't know of them.
    if (view.messages.some(({ arrivesAt }) => arrivesAt > view.at + HEALTHY_LATENCY.maxUs)) return false;
    const { violation } = findViolation(view, true);
    if (!violation) return true;
    isStuck = monitor.isStuck() && view.at >= monitor.disturbedAt + RECOVERY_US;
    isCutShort = isStuck && monitor.isCalendarTooLong();
    if (isCutShort) pendingProperty = violation.property;
    return isStuck;
  }

  const config = createConfig(program, trial, (stopAt === 'end' && endUs) || MAX_TIME_US);
  const interval = stopAt === 'violation' ? 1 : DESIGN_EVENTS_BETWEEN_CHECKS;
  const checks = { properties: [], interval, maxEvents: MAX_DESIGN_EVENTS, history, trace, shouldStop };
  program.cache.onRow = ({ facts }) => monitor.addFacts(facts);
  try {
    const { steps, events, view } = runTrial(config, program.module.protocol, trial.faults, checks);
    monitor.update();
    isCutShort ||= events >= MAX_DESIGN_EVENTS;
    // If nothing is left to simulate, more time is free, and leaves room for faults that are added by hand.
    const isIdle = view.messages.length === 0 && view.nodes.every(({ timers }) => timers.length === 0);
    const judgement = findViolation(view, !isCutShort);
    const checkReads = judgement.violation ? [] : getCheckReads();
    return {
      ...judgement,
      steps,
      events,
      stoppedAt: view.at,
      isCutShort,
      isStuck,
      coverage: { ...monitor.getCoverage(), pendingProperty, checkReads },
      endUs: Math.min(MAX_TIME_US, view.at + (isIdle ? RECOVERY_US : 1)),
    };
  } finally {
    program.cache.onRow = null;
  }
}

function judgeWithTimeLimit(
  program: Program,
  trial: FuzzCase,
  endUs: Micros,
  { settlesAfterUs = 0, trace, stopAt, createAdversary }: JudgeOptions,
): TrialResult {
  const { history, findViolation } = startRun(program);
  const minEndUs = Math.max(settlesAfterUs, trial.calls.at(-1)?.at ?? 0);
  let settledSince: Micros | null = null;
  function shouldStop(view: View, hasPendingFaults: boolean): boolean {
    if (stopAt === 'end') return false;
    const mayBeSettled = !stopAt && !hasPendingFaults && view.at > minEndUs;
    const { violation, isSafetyViolation } = findViolation(view, mayBeSettled);
    const isSettled =
      mayBeSettled && !violation && view.messages.every(({ arrivesAt }) => arrivesAt < view.at + SETTLE_US);
    settledSince = isSettled ? (settledSince ?? view.at) : null;
    return isSafetyViolation || (settledSince !== null && view.at - settledSince >= SETTLE_US);
  }

  const { steps, events, view } = runTrial(
    createConfig(program, trial, endUs),
    program.module.protocol,
    trial.faults,
    {
      properties: [],
      interval: stopAt === 'violation' ? 1 : EVENTS_BETWEEN_CHECKS,
      maxEvents: MAX_EVENTS_PER_RUN,
      history,
      trace,
      adversary: createAdversary?.(),
      shouldStop,
    },
  );
  return { ...findViolation(view, events < MAX_EVENTS_PER_RUN), steps, events, stoppedAt: view.at, endUs };
}
