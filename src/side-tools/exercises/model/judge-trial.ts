/** Runs a learner's program under one fault schedule, and judges the run. */

import { buildConfig } from '#/engine/scenario/build-config';
import { type Adversary, type FaultEvent, type FuzzCase, runTrial } from '#/engine/search/trial';
import {
  type Entry,
  extractHistory,
  type HistoryEvent,
  type Micros,
  type SimulationConfig,
  type View,
} from '#/engine/sim';
import { createScenario, DEFAULT_SEED, type ExerciseRun, getFaultFreeRun } from './exercise-run';
import type { Program } from './program';
import { getProperties, getRunFacts, getSentence } from './properties';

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
  readonly steps: ExerciseRun['steps'];
  readonly events: number;
  readonly stoppedAt: Micros;
  /** The time limit that applied. */
  readonly endUs: Micros;
}

interface JudgeOptions {
  /** Defaults to `getTimeLimit` of the faults as they happened. */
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
}

/** The least time that a solution gets after the last fault or call. */
const RECOVERY_US = 30_000_000;
export const MAX_EVENTS_PER_RUN = 150_000;
/** In characters. */
const MAX_CACHE_SIZE = 20_000_000;
const EVENTS_BETWEEN_CHECKS = 25;
/** A run with endless traffic ends once every property has held for this long after the last fault. */
const SETTLE_US = 700_000;

const NO_VIOLATION = { violation: null, isSafetyViolation: false };

export function createConfig(
  { exercise, module }: Program,
  { seed, calls }: FuzzCase,
  endUs: Micros,
): SimulationConfig {
  const config = buildConfig(createScenario(exercise, getFaultFreeRun(exercise, [])), module);
  return { ...config, seed: seed ?? DEFAULT_SEED, workload: calls, stop: { atUs: endUs } };
}

/** A delay lasts until the delayed messages have arrived. */
function getFaultEnd(fault: FaultEvent): Micros {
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
 * @throws {CodeError} If a sandbox fails, or the budget is used up.
 */
export function judgeTrial(program: Program, trial: FuzzCase, options: JudgeOptions = {}): TrialResult {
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

/** Returns the history that a new run should fill, and a function that judges it. */
function startRun({ exercise, cache }: Program) {
  if (cache.size > MAX_CACHE_SIZE) cache.clear();
  const { safety, liveness } = getProperties(exercise);
  const history: HistoryEvent[] = [];

  /** Safety depends only on the history, and held when the history had this length. */
  let safeLength = -1;

  function findViolation(view: View, includesLiveness: boolean) {
    const isKnownSafe = history.length === safeLength;
    if (isKnownSafe && !includesLiveness) return NO_VIOLATION;
    const run = getRunFacts(exercise, extractHistory(history), view);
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
      return { violation, isSafetyViolation: index < safety.length };
    }
    safeLength = history.length;
    return NO_VIOLATION;
  }
  return { history, findViolation };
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
