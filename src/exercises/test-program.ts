/** Tests a learner's program under single, authored and random faults, and shrinks the first failure. */

import { buildConfig } from '#/scenario/build-config';
import { generateSchedule } from '#/search/fuzz/fault-schedule';
import { createNemesisConfig } from '#/search/fuzz/nemesis';
import { createRng } from '#/search/fuzz/rng';
import { shrink } from '#/search/shrink/shrink';
import { type FaultEvent, runTrial, type Trial } from '#/search/trial';
import {
  type Entry,
  extractHistory,
  type HistoryEvent,
  type Micros,
  Simulation,
  type SimulationConfig,
  type View,
} from '#/sim';
import {
  createScenario,
  DEFAULT_SEED,
  type ExerciseRun,
  getCallPool,
  getFaultFreeRun,
  getWorkload,
} from './exercise-run';
import type { Program } from './program';
import { getProperties, getRunFacts, NO_ERRORS } from './properties';
import { generateUnstableRun, generateWorkload } from './random-workload';
import { LEARNER_ROLE } from './roles';
import {
  getInterruptedRecoveries,
  getLateCopies,
  getRaces,
  getSingleFaults,
  type NamedFaults,
} from './systematic-faults';
import { generateTargetedTrials } from './targeted-faults';

export interface TestProgress {
  readonly phase: 'testing' | 'shrinking';
  /** Schedules that have passed, out of `total`. */
  readonly passed: number;
  readonly total: number;
}

interface Violation {
  /** The property's name and its rule. */
  readonly property: string;
  readonly description: string;
  /** How the run breaks it. */
  readonly sentence: string;
  /** The line of an error in the code, from 1. */
  readonly line: number | null;
}

export type TestResult =
  | {
      readonly verdict: 'passed';
      /** The number of schedules of each kind, besides the fault-free run. */
      readonly schedules: {
        readonly authored: number;
        readonly singleFault: number;
        readonly random: number;
      };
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
      /** The trace entries of each handler that a crash interrupted, ending in the crash. */
      readonly interruptedHandlers: readonly (readonly Entry[])[];
    })
  /** The code has a `CodeError`, or a budget ran out before there was a verdict. */
  | { readonly verdict: 'error' | 'unknown'; readonly sentence: string; readonly line: number | null };

export interface TestOptions {
  /** Selects the random schedules. */
  readonly seed?: number;
  /** Half of them are aimed at the code's own messages and handlers. */
  readonly randomSchedules?: number;
}

const RANDOM_SCHEDULES = 600;
/** The least time that a solution gets after the last fault. */
const RECOVERY_US = 30_000_000;

/** How late the latest copies of messages are. Periodic traffic makes the longer time too slow to simulate. */
const LATE_COPY_US = { quiet: 600_000_000, periodic: 90_000_000 };
/** A longer authored schedule is too slow to be the start of many targeted ones. */
const MAX_START_US = 11_000_000;

const MAX_FAULTS = 6;
/** Random faults end at 70 % of the time of the last call plus this. */
const FAULT_WINDOW_US = 3_000_000;
const MAX_EVENTS_PER_RUN = 150_000;
/** In characters. */
const MAX_LOG_SIZE = 20_000_000;
const EVENTS_BETWEEN_CHECKS = 25;
/** A run with endless traffic ends once every property has held for this long after the last fault. */
const SETTLE_US = 700_000;
const MAX_SHRINK_RUNS = 300;
const MAX_SHRINK_EVENTS = 80_000;

const TOO_MANY_EVENTS = `One run needed more than ${MAX_EVENTS_PER_RUN / 1000},000 events, so the test could not finish. Send fewer messages, for example by waiting 100 ms or more between tries.`;

interface Outcome {
  readonly violation: Violation | null;
  readonly isSafetyViolation: boolean;
  readonly steps: ExerciseRun['steps'];
  readonly events: number;
  readonly stoppedAt: Micros;
}

const NO_VIOLATION = { violation: null, isSafetyViolation: false };

function createConfig(
  { exercise, module }: Program,
  { seed, calls }: Trial,
  endUs: Micros,
): SimulationConfig {
  const config = buildConfig(createScenario(exercise, getFaultFreeRun(exercise)), module);
  return { ...config, seed: seed ?? DEFAULT_SEED, workload: calls, stop: { atUs: endUs } };
}

/** A delay lasts until the delayed messages have arrived. */
function getFaultEnd(fault: FaultEvent): Micros {
  if (!('command' in fault)) return fault.at + ('afterUs' in fault ? fault.afterUs : fault.byUs);
  const { at, command } = fault;
  if (command.verb === 'delay') return at + command.byUs;
  return at + (command.verb === 'rule' ? (command.rules.delayUs ?? 0) : 0);
}

const getLastFaultEnd = ({ faults }: Trial): Micros => Math.max(0, ...faults.map(getFaultEnd));

/** Leaves time for backoff that doubles without a limit: it waits at most as long as the outage lasted. */
const getTimeLimit = (trial: Trial): Micros => RECOVERY_US + 2 * getLastFaultEnd(trial);

/**
 * Runs one trial until it violates a safety property, settles, or reaches its time limit.
 * @param trace Receives the run's trace.
 */
export function judgeTrial(program: Program, trial: Trial, trace?: Entry[]): Outcome {
  const { exercise, log, module } = program;
  if (log.size > MAX_LOG_SIZE) log.clear();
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
      const sentence = isKnownSafe && index < safety.length ? null : rule.findViolation(run);
      if (sentence === null) continue;
      const violation = { property, description: rule.description, sentence, line: run.error?.line ?? null };
      return { violation, isSafetyViolation: index < safety.length };
    }
    safeLength = history.length;
    return NO_VIOLATION;
  }

  const lastCallAt = trial.calls.at(-1)?.at ?? 0;
  let settledSince: Micros | null = null;
  function shouldStop(view: View, hasPendingFaults: boolean): boolean {
    const mayBeSettled = !hasPendingFaults && view.at > lastCallAt;
    const { violation, isSafetyViolation } = findViolation(view, mayBeSettled);
    const isSettled =
      mayBeSettled && !violation && view.messages.every(({ arrivesAt }) => arrivesAt < view.at + SETTLE_US);
    settledSince = isSettled ? (settledSince ?? view.at) : null;
    return isSafetyViolation || (settledSince !== null && view.at - settledSince >= SETTLE_US);
  }

  const { steps, events, view } = runTrial(
    createConfig(program, trial, getTimeLimit(trial)),
    module.protocol,
    trial.faults,
    {
      properties: [],
      interval: EVENTS_BETWEEN_CHECKS,
      maxEvents: MAX_EVENTS_PER_RUN,
      history,
      trace,
      shouldStop,
    },
  );
  return { ...findViolation(view, events < MAX_EVENTS_PER_RUN), steps, events, stoppedAt: view.at };
}

function planSchedules(
  program: Program,
  baseline: Trial,
  { seed = 1, randomSchedules = RANDOM_SCHEDULES }: TestOptions,
) {
  const { exercise, module } = program;
  const { faults: verbs } = exercise;
  const config = createConfig(program, baseline, (baseline.calls.at(-1)?.at ?? 0) + FAULT_WINDOW_US);
  const mayCrash = config.nodes.filter(({ role }) => role === LEARNER_ROLE).map(({ id }) => id);
  const simulation = new Simulation(config, module.protocol).run();
  const { trace } = simulation;
  const { nemesis } = createNemesisConfig(config, module.protocol, { mayCrash, maxFaults: MAX_FAULTS });
  const callPool = getCallPool(exercise);

  const authored = exercise.schedules.map((schedule) => ({
    ...baseline,
    ...schedule,
    calls: getWorkload(exercise, getFaultFreeRun(exercise, schedule.calls).calls),
  }));
  const isQuiet = simulation.core.state.queue.length === 0;
  const lateCopies = getLateCopies(trace, isQuiet ? LATE_COPY_US.quiet : LATE_COPY_US.periodic);
  const starts = [baseline, ...authored].filter(
    (trial) => getLastFaultEnd(trial) <= MAX_START_US && trial.calls.length <= baseline.calls.length,
  );
  const links = config.links.flatMap(({ between: [a, b] }) => [
    { from: a, to: b },
    { from: b, to: a },
  ]);
  const model = { verbs, mayCrash, links, callPool };
  const untargeted = Array.from({ length: Math.ceil(randomSchedules / 2) }, (_, i) => {
    const rng = createRng(~seed, i);
    if (i % 2 === 1) return { name: 'an unstable network', ...generateUnstableRun(rng, model) };
    const calls = i % 4 === 0 ? baseline.calls : generateWorkload(rng, callPool, 8);
    return { name: 'random faults', calls, ...generateSchedule(nemesis, seed, i + 1) };
  });
  return {
    faultFreeTrace: trace,
    singleFault: getSingleFaults(trace, verbs, mayCrash),
    authored: [
      ...authored,
      ...(verbs.includes('crash') ? getInterruptedRecoveries(trace, mayCrash, links) : []),
      ...(verbs.includes('duplicate') ? [lateCopies] : []),
    ],
    untargeted,
    targeted: generateTargetedTrials({ ...model, starts }, seed),
    randomCount: randomSchedules,
  };
}

/**
 * Deterministic. Yields between runs, where the caller may cancel.
 * @throws {CodeError} If a sandbox fails.
 */
export function* testProgram(
  program: Program,
  options: TestOptions = {},
): Generator<TestProgress, TestResult> {
  const { exercise } = program;
  const baseline: Trial = {
    seed: null,
    faults: [],
    calls: getWorkload(exercise, getFaultFreeRun(exercise).calls),
  };
  const progress = { passed: 0, total: 1 };

  function* check(name: string, trial: Trial, trace?: Entry[]): Generator<TestProgress, TestResult | null> {
    yield { phase: 'testing', ...progress };
    const outcome = judgeTrial(program, trial, trace);
    if (outcome.violation) {
      const shrinker = shrinkFailure(program, trial, outcome);
      for (let next = shrinker.next(); ; next = shrinker.next()) {
        if (next.done) return { verdict: 'failed', schedule: name, passed: progress.passed, ...next.value };
        yield { phase: 'shrinking', ...progress };
      }
    }
    if (outcome.events >= MAX_EVENTS_PER_RUN)
      return { verdict: 'unknown', sentence: TOO_MANY_EVENTS, line: null };
    progress.passed++;
    return null;
  }

  const baselineFailure = yield* check('no faults at all', baseline);
  if (baselineFailure) return baselineFailure;
  const plan = planSchedules(program, baseline, options);
  const { singleFault, authored, untargeted, targeted, randomCount } = plan;
  progress.total += singleFault.length + authored.length + randomCount;
  // One fault makes a clearer counterexample than a long partition does.
  const races: NamedFaults[] = [];
  for (const { name, faults } of singleFault) {
    const trace: Entry[] = [];
    const failure = yield* check(name, { ...baseline, faults }, trace);
    if (failure) return failure;
    races.push(...getRaces(faults, plan.faultFreeTrace, trace));
  }
  progress.total += races.length;
  for (const { name, ...schedule } of [...authored, ...races]) {
    const failure = yield* check(name, { ...baseline, ...schedule });
    if (failure) return failure;
  }
  let trace: Entry[] = [];
  for (let i = 0; i < randomCount; i++) {
    const schedule = i % 2 === 0 ? untargeted[i / 2] : undefined;
    if (schedule === undefined) {
      const trial = targeted.next(trace).value;
      trace = [];
      const failure = yield* check('random faults aimed at the code’s own events', trial, trace);
      if (failure) return failure;
    } else {
      const failure = yield* check(schedule.name, schedule);
      if (failure) return failure;
    }
  }
  return {
    verdict: 'passed',
    schedules: {
      authored: authored.length,
      singleFault: singleFault.length + races.length,
      random: randomCount,
    },
  };
}

const MIN_PLAYED_US = 5_000_000;

function* shrinkFailure(program: Program, trial: Trial, original: Outcome) {
  const { property } = original.violation as Violation;
  const faults = original.steps.map(({ at, command }) => ({ at, command }));
  let best = { trial, outcome: original };
  let events = 0;
  function fails(candidate: Trial): boolean {
    if (events > MAX_SHRINK_EVENTS) return false;
    const outcome = judgeTrial(program, candidate);
    events += outcome.events;
    if (outcome.violation?.property !== property) return false;
    best = { trial: candidate, outcome };
    return true;
  }
  // An endless loop costs a whole budget in every run.
  yield* shrink({ ...trial, faults }, fails, property === NO_ERRORS ? MAX_SHRINK_RUNS / 10 : MAX_SHRINK_RUNS);

  const { violation, isSafetyViolation, steps, stoppedAt } = best.outcome;
  const playedUs = Math.max(MIN_PLAYED_US, Math.ceil(stoppedAt / 1_000_000 + 1) * 1_000_000);
  const run: ExerciseRun = {
    seed: best.trial.seed ?? DEFAULT_SEED,
    calls: best.trial.calls.map(({ id, at }) => ({ index: Number(id), at })),
    steps,
    endUs: isSafetyViolation ? playedUs : getTimeLimit(best.trial),
  };
  const trace: Entry[] = [];
  if (steps.some(({ command }) => command.verb === 'crash')) judgeTrial(program, best.trial, trace);
  const interruptedHandlers = trace
    .filter((entry) => entry.type === 'crashed' && entry.afterEffect !== null)
    .map((crash) => trace.filter(({ event, id }) => event === crash.event && id <= crash.id));
  return { ...(violation as Violation), originalSteps: original.steps.length, run, interruptedHandlers };
}
