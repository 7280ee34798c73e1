/**
 * Tests a learner's program under many fault schedules, and shrinks the first failure. `testProgram` runs the
 * parts of a test one after another, and `test-in-parallel.ts` gives the same result with several workers.
 */

import { shrink } from '#/engine/search/shrink/shrink';
import type { FuzzCase } from '#/engine/search/trial';
import type { Entry, Micros } from '#/engine/sim';
import { CodeError, TestTimeoutError } from './code-error';
import { DEFAULT_SEED, type ExerciseRun } from './exercise-run';
import { planTest, type ScheduleOptions } from './generate-schedules';
import {
  getLastFaultEnd,
  getTimeLimit,
  judgeTrial,
  MAX_EVENTS_PER_RUN,
  type TrialResult,
  type Violation,
} from './judge-trial';
import { type CostComparison, measureCost } from './measure-cost';
import type { Program } from './program';
import { NO_ERRORS } from './properties';
import type { NamedTrial, ScheduleCounts, TestPart } from './test-part';
import { TOO_MUCH_WORK } from './work-budget';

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
      readonly cost: CostComparison;
    }
  | (Violation & {
      readonly verdict: 'failed';
      /** Completes "It failed with …". */
      readonly schedule: string;
      /** How many schedules passed before it. */
      readonly passed: number;
      /** True if the property might still have come to hold after `run.endUs`. */
      readonly hasTimedOut: boolean;
      readonly run: ExerciseRun;
    })
  /** The code has a `CodeError`, or a budget ran out before there was a verdict. */
  | { readonly verdict: 'error' | 'unknown'; readonly sentence: string; readonly line: number | null };

type Unfinished = Extract<TestResult, { verdict: 'error' | 'unknown' }>;

/** What the parts of a test add up to. A pass still needs its cost, and a failure is still to be shrunk. */
export type Decision =
  | { readonly verdict: 'passed'; readonly schedules: ScheduleCounts }
  | { readonly verdict: 'failed'; readonly index: number; readonly passed: number }
  | Unfinished;

/** What the parts of a test are, as plain data. */
export interface TestOutline {
  readonly parts: readonly Pick<TestPart, 'category' | 'size'>[];
  readonly workLimit: number;
}

/** What happened in one part, as plain data. */
export interface PartResult {
  /** How many of its schedules passed. */
  readonly passed: number;
  /** In the units of `WORK`, up to the end of its last run. */
  readonly work: number;
  /** Null if all its schedules passed. */
  readonly problem: Unfinished | { readonly verdict: 'failed' } | null;
}

interface Failure {
  readonly trial: NamedTrial;
  readonly outcome: TrialResult;
}

type LimitedTrial = FuzzCase & { readonly endUs: Micros };

const MAX_SHRINK_RUNS = 900;
const MAX_SHRINK_EVENTS = 160_000;
const MIN_PLAYED_US = 5_000_000;

const TOO_MANY_EVENTS = `One run needed more than ${MAX_EVENTS_PER_RUN / 1000},000 events, so the test could not finish. Send fewer messages, for example by waiting 100 ms or more between tries.`;

export const toErrorResult = (error: CodeError): Unfinished => ({
  verdict: error instanceof TestTimeoutError ? 'unknown' : 'error',
  sentence: error.message,
  line: error.line,
});

export const getOutline = ({ budget }: Program, parts: readonly TestPart[]): TestOutline => ({
  parts: parts.map(({ category, size }) => ({ category, size })),
  workLimit: budget.limit,
});

/** Collects the results of the parts in any order, and judges them as if the parts had run one after another. */
export class TestTally {
  private readonly results: (PartResult | undefined)[];
  /** How many schedules of each part have passed so far. */
  private readonly passed: number[];

  constructor(private readonly outline: TestOutline) {
    this.results = outline.parts.map(() => undefined);
    this.passed = outline.parts.map(() => 0);
  }

  setPassed(index: number, passed: number): void {
    this.passed[index] = passed;
  }

  add(index: number, result: PartResult): void {
    this.results[index] = result;
    this.passed[index] = result.passed;
  }

  /** Returns the work of the finished parts before this one. */
  getWorkBefore(index: number): number {
    return sum(this.results.slice(0, index).map((result) => result?.work ?? 0));
  }

  /** Whether a part can still affect the result. */
  isNeeded(index: number): boolean {
    return (
      index < this.results.length &&
      !this.results.slice(0, index).some((result) => result?.problem) &&
      this.getWorkBefore(index) <= this.outline.workLimit
    );
  }

  /** The fraction `passed / total` never falls. */
  getProgress(phase: TestProgress['phase']): TestProgress {
    const sizes = this.outline.parts.map(({ size }, i) => Math.max(size, this.passed[i] as number));
    return { phase, passed: sum(this.passed), total: sum(sizes) };
  }

  /** Returns null while an unfinished part matters. */
  decide(): Decision | null {
    const schedules = { authored: 0, singleFault: 0, random: 0 };
    let [work, passed] = [0, 0];
    for (const [index, { category }] of this.outline.parts.entries()) {
      const result = this.results[index];
      if (!result) return null;
      work += result.work;
      passed += result.passed;
      if (work > this.outline.workLimit) return toErrorResult(new CodeError(TOO_MUCH_WORK));
      if (result.problem?.verdict === 'failed') return { verdict: 'failed', index, passed };
      if (result.problem) return result.problem;
      if (category) schedules[category] += result.passed;
    }
    return { verdict: 'passed', schedules };
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

/** Runs a generator to its end, and yields `map` of each of its values. */
function* mapYields<From, To, Result>(source: Generator<From, Result>, map: (value: From) => To) {
  for (;;) {
    const next = source.next();
    if (next.done) return next.value;
    yield map(next.value);
  }
}

/**
 * Runs the whole test in this thread. Deterministic. Yields between runs, where the caller may cancel. The cost
 * of a pass has no reference.
 * @throws {CodeError} If a sandbox fails, or the work budget is used up, outside the parts.
 */
export function* testProgram(
  program: Program,
  options: ScheduleOptions = {},
): Generator<TestProgress, TestResult> {
  const parts = planTest(program, options);
  const tally = new TestTally(getOutline(program, parts));
  for (let index = 0; ; index++) {
    const runs = runPart(program, parts[index] as TestPart, tally.getWorkBefore(index));
    const { result, failure } = yield* mapYields(runs, (passed) => {
      tally.setPassed(index, passed);
      return tally.getProgress('testing');
    });
    tally.add(index, result);
    const decision = tally.decide();
    if (decision?.verdict === 'failed') {
      const steps = reportFailure(program, failure as Failure, decision.passed);
      return yield* mapYields(steps, () => tally.getProgress('shrinking'));
    }
    if (decision?.verdict === 'passed') {
      const own = yield* mapYields(measureCost(program), () => tally.getProgress('testing'));
      return { ...decision, cost: { own, reference: null } };
    }
    if (decision) return decision;
  }
}

/**
 * Runs a part up to its first problem. Before each run, yields how many have passed. After an `error`, the
 * program is unusable.
 * @param workBefore At most the work of the earlier parts. It only lets the part stop sooner.
 */
export function* runPart(
  program: Program,
  part: TestPart,
  workBefore: number,
): Generator<number, { result: PartResult; failure: Failure | null }> {
  program.budget.refill(workBefore);
  let passed = 0;
  const finish = (problem: PartResult['problem'], failure: Failure | null = null) => ({
    result: { passed, work: program.budget.spent - workBefore, problem },
    failure,
  });
  try {
    const schedules = part.generate();
    let next = schedules.next();
    while (!next.done) {
      yield passed;
      const trial = next.value;
      const trace: Entry[] = [];
      const outcome = trial.judge?.(trace) ?? judgeTrial(program, trial, { trace });
      if (outcome.violation) return finish({ verdict: 'failed' }, { trial, outcome });
      if (outcome.events >= MAX_EVENTS_PER_RUN)
        return finish({ verdict: 'unknown', sentence: TOO_MANY_EVENTS, line: null });
      passed++;
      next = schedules.next({ trace, events: outcome.events });
    }
    return finish(null);
  } catch (error) {
    if (error instanceof CodeError) return finish(toErrorResult(error));
    throw error;
  }
}

/**
 * Finds the failure of a part again, and shrinks it. A trial may hold functions, so it can't be sent between
 * workers. Yields between runs.
 * @param passed How many schedules of the whole test passed before it.
 * @throws {CodeError} If a sandbox fails, or the work budget is used up.
 */
export function* shrinkPart(
  program: Program,
  part: TestPart,
  passed: number,
): Generator<unknown, TestResult> {
  const { failure } = yield* runPart(program, part, 0);
  if (!failure) throw new Error('A failing run could not be repeated.');
  return yield* reportFailure(program, failure, passed);
}

function* reportFailure(
  program: Program,
  failure: Failure,
  passed: number,
): Generator<undefined, TestResult> {
  program.budget.refill();
  const { trial, outcome } = failure.trial.shrink ? yield* failure.trial.shrink(failure.outcome) : failure;
  const shrunk = yield* shrinkFailure(program, trial, outcome);
  const report = recordFailure(program, shrunk, outcome.isSafetyViolation);
  return { verdict: 'failed', schedule: failure.trial.name, passed, ...report };
}

/** Returns a smaller trial that violates the same property, with its time limit. Yields between runs. */
function* shrinkFailure(
  program: Program,
  trial: FuzzCase,
  { violation, isSafetyViolation, steps, stoppedAt, endUs }: TrialResult,
): Generator<undefined, LimitedTrial> {
  const { property } = violation as Violation;
  // A candidate without the late faults has an earlier time limit, and may settle. It must still get the time
  // that the original needed to violate safety. Liveness is judged by the candidate's own limit.
  const getEnd = (candidate: FuzzCase) => (isSafetyViolation ? endUs : getTimeLimit(candidate));
  const settlesAfterUs = isSafetyViolation ? stoppedAt : 0;
  const { events: maxEvents = MAX_SHRINK_EVENTS, recoveryMs } = program.exercise.shrinkLimits ?? {};
  const shortRecoveryUs = isSafetyViolation || recoveryMs === undefined ? null : 1000 * recoveryMs;
  const getCandidateEnd = (candidate: FuzzCase) =>
    shortRecoveryUs === null
      ? getEnd(candidate)
      : shortRecoveryUs + Math.max(getLastFaultEnd(candidate), candidate.calls.at(-1)?.at ?? 0);
  let events = 0;
  function fails(candidate: FuzzCase): boolean {
    // The other half of the budget is for recording the failure.
    if (events > maxEvents || program.budget.spent > program.budget.limit / 2) return false;
    const outcome = judgeTrial(program, candidate, { endUs: getCandidateEnd(candidate), settlesAfterUs });
    events += outcome.events;
    return outcome.violation?.property === property;
  }
  const resolved = { ...trial, faults: steps.map(({ at, command }) => ({ at, command })) };
  // An endless loop costs a whole budget in every run.
  const maxRuns = MAX_SHRINK_RUNS / (property === NO_ERRORS ? 30 : 1);
  const shrunk = yield* shrink(resolved, fails, maxRuns);
  const recoversLater = () => judgeTrial(program, shrunk).violation?.property !== property;
  return shrunk === resolved || (shortRecoveryUs !== null && recoversLater())
    ? { ...trial, endUs }
    : { ...shrunk, endUs: getEnd(shrunk) };
}

/** Runs a failing trial again, and returns what its report and the figure need. */
function recordFailure(program: Program, trial: LimitedTrial, isSafetyViolation: boolean) {
  const { violation, steps, stoppedAt, endUs } = judgeTrial(program, trial, {
    endUs: trial.endUs,
    ...(isSafetyViolation && { stopAt: 'violation' }),
  });
  const playedUs = Math.max(MIN_PLAYED_US, Math.ceil(stoppedAt / 1_000_000 + 1) * 1_000_000);
  const run: ExerciseRun = {
    seed: trial.seed ?? DEFAULT_SEED,
    calls: trial.calls.map(({ id, at }) => ({ index: Number(id), at })),
    steps,
    endUs: isSafetyViolation ? playedUs : endUs,
  };
  // The figure plays on after the violation, and may then show another one. The report must say the same.
  const shown = isSafetyViolation
    ? judgeTrial(program, { ...trial, faults: steps }, { endUs: playedUs, stopAt: 'end' }).violation
    : violation;
  const reported = (shown ?? violation) as Violation;
  const hasTimedOut =
    !isSafetyViolation && program.exercise.liveness[reported.property]?.requiredIn !== 'fault-free';
  return { ...reported, hasTimedOut, run };
}
