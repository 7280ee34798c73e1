/** Tests a learner's program under many fault schedules, and shrinks the first failure. */

import { shrink } from '#/search/shrink/shrink';
import type { Trial } from '#/search/trial';
import type { Entry, Micros } from '#/sim';
import { DEFAULT_SEED, type ExerciseRun } from './exercise-run';
import { generateSchedules, type ScheduleCounts, type ScheduleOptions } from './generate-schedules';
import { getTimeLimit, judgeTrial, MAX_EVENTS_PER_RUN, type Outcome, type Violation } from './judge-trial';
import type { Program } from './program';
import { NO_ERRORS } from './properties';

export interface TestProgress {
  readonly phase: 'testing' | 'shrinking';
  /** Schedules that have passed, out of `total`. */
  readonly passed: number;
  readonly total: number;
}

export type TestResult =
  | {
      readonly verdict: 'passed';
      readonly schedules: Readonly<ScheduleCounts>;
    }
  | (Violation & {
      readonly verdict: 'failed';
      /** Completes "It failed with …". */
      readonly schedule: string;
      /** How many schedules passed before it. */
      readonly passed: number;
      /** The number of fault commands before shrinking. */
      readonly originalSteps: number;
      readonly run: ExerciseRun;
      /** When a safety property broke. Null if the run lacks progress instead, or has several violations. */
      readonly violatedAt: Micros | null;
      /** The trace entries of each handler that a crash interrupted, ending in the crash. */
      readonly interruptedHandlers: readonly (readonly Entry[])[];
    })
  /** The code has a `CodeError`, or a budget ran out before there was a verdict. */
  | { readonly verdict: 'error' | 'unknown'; readonly sentence: string; readonly line: number | null };

const MAX_SHRINK_RUNS = 300;
const MAX_SHRINK_EVENTS = 80_000;
const MIN_PLAYED_US = 5_000_000;

const TOO_MANY_EVENTS = `One run needed more than ${MAX_EVENTS_PER_RUN / 1000},000 events, so the test could not finish. Send fewer messages, for example by waiting 100 ms or more between tries.`;

/**
 * Deterministic. Yields between runs, where the caller may cancel.
 * @throws {CodeError} If a sandbox fails.
 */
export function* testProgram(
  program: Program,
  options: ScheduleOptions = {},
): Generator<TestProgress, TestResult> {
  const counts = { authored: 0, singleFault: 0, random: 0 };
  const schedules = generateSchedules(program, counts, options);
  for (let next = schedules.next(), passed = 0; !next.done; passed++) {
    const progress = { passed, total: 1 + counts.authored + counts.singleFault + counts.random };
    yield { phase: 'testing', ...progress };
    const trial = next.value;
    const trace: Entry[] = [];
    const outcome = judgeTrial(program, trial, { trace });
    if (outcome.violation) {
      const shrinker = shrinkFailure(program, trial, outcome);
      for (let step = shrinker.next(); ; step = shrinker.next()) {
        if (step.done) return { verdict: 'failed', schedule: trial.name, passed, ...step.value };
        yield { phase: 'shrinking', ...progress };
      }
    }
    if (outcome.events >= MAX_EVENTS_PER_RUN)
      return { verdict: 'unknown', sentence: TOO_MANY_EVENTS, line: null };
    next = schedules.next({ trace, events: outcome.events });
  }
  return { verdict: 'passed', schedules: counts };
}

function* shrinkFailure(program: Program, trial: Trial, original: Outcome) {
  const { property } = original.violation as Violation;
  const { isSafetyViolation } = original;
  // Removing a late repair lowers a run's own time limit. That is only fair for liveness.
  const getEnd = (candidate: Trial) => getTimeLimit(isSafetyViolation ? trial : candidate);
  const faults = original.steps.map(({ at, command }) => ({ at, command }));
  let best = trial;
  let events = 0;
  function fails(candidate: Trial): boolean {
    if (events > MAX_SHRINK_EVENTS) return false;
    const outcome = judgeTrial(program, candidate, { endUs: getEnd(candidate) });
    events += outcome.events;
    if (outcome.violation?.property !== property) return false;
    best = candidate;
    return true;
  }
  // An endless loop costs a whole budget in every run.
  yield* shrink({ ...trial, faults }, fails, property === NO_ERRORS ? MAX_SHRINK_RUNS / 10 : MAX_SHRINK_RUNS);

  const trace: Entry[] = [];
  const options = { endUs: getEnd(best), trace };
  const { violation, steps, stoppedAt } = judgeTrial(
    program,
    best,
    isSafetyViolation ? { ...options, until: 'violation' } : options,
  );
  const playedUs = Math.max(MIN_PLAYED_US, Math.ceil(stoppedAt / 1_000_000 + 1) * 1_000_000);
  const run: ExerciseRun = {
    seed: best.seed ?? DEFAULT_SEED,
    calls: best.calls.map(({ id, at }) => ({ index: Number(id), at })),
    steps,
    endUs: isSafetyViolation ? playedUs : options.endUs,
  };
  const interruptedHandlers = trace
    .filter((entry) => entry.type === 'crashed' && entry.afterEffect !== null)
    .map((crash) => trace.filter(({ event, id }) => event === crash.event && id <= crash.id));
  // The figure plays on after the violation, and may then show another one. The report must say the same.
  const shown = isSafetyViolation
    ? judgeTrial(program, { ...best, faults: steps }, { endUs: playedUs, until: 'end' }).violation
    : violation;
  const violatedAt = isSafetyViolation && shown?.sentence === violation?.sentence ? stoppedAt : null;
  return {
    ...((shown ?? violation) as Violation),
    originalSteps: original.steps.length,
    run,
    violatedAt,
    interruptedHandlers,
  };
}
