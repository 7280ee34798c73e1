/**
 * The fuzzer. It runs random fault schedules until one violates a property, then shrinks that run. Finding no
 * violation proves nothing.
 */

import type { Invocation, Protocol, RunInput, SimulationConfig } from '#/engine/sim';
import { type CausalSlice, findCausalSlice } from '../shrink/causal-slice';
import { shrink } from '../shrink/shrink';
import {
  type CheckOptions,
  type FuzzCase,
  formatUndecided,
  type Property,
  runTrial,
  type TrialResult,
  type UndecidedProperty,
  type Violation,
} from '../trial';
import { generateSchedule, perturbTrial } from './fault-schedule';
import { createNemesisConfig, type NemesisConfig, type NemesisOptions } from './nemesis';

export interface FuzzOptions extends NemesisOptions {
  readonly protocol: Protocol;
  /** Builds the configuration for a trial. A null seed selects the scenario's own seed. */
  readonly createConfig: (trial: Pick<FuzzCase, 'seed' | 'calls'>) => SimulationConfig;
  /** The scenario's client calls. */
  readonly workload: readonly Invocation[];
  readonly properties: readonly Property[];
  /** The maximum number of schedules, including the fault-free baseline. */
  readonly schedules: number;
  /** The seed for generating schedules. */
  readonly seed: number;
  /** The maximum number of runs per shrink. */
  readonly maxShrinkRuns: number;
  /** The event budget for finding a smaller counterexample after the first. */
  readonly refineEvents: number;
}

export interface FuzzProgress {
  readonly phase: 'searching' | 'shrinking';
  /** The number of schedules that passed, and their total event count. */
  readonly schedules: number;
  readonly events: number;
  /** The number of faults in the current schedule, or in the smallest failing run so far. */
  readonly steps: number;
}

export interface Counterexample {
  readonly property: string;
  /** The index of the failing schedule; 0 is the fault-free baseline. */
  readonly scheduleIndex: number;
  /** The commands of the original failing run. */
  readonly steps: readonly RunInput[];
  readonly trial: FuzzCase;
  /** The minimized run, in which the property stays violated from `violation` until the end. */
  readonly shrunk: {
    readonly trial: FuzzCase;
    readonly steps: readonly RunInput[];
    readonly violation: Violation;
    readonly events: number;
    /** The events that cause the violation. Null if only the end of the run shows it. */
    readonly slice: CausalSlice | null;
  };
}

export interface FuzzResult {
  readonly counterexample: Counterexample | null;
  /** The number of schedules that passed. */
  readonly schedules: number;
  readonly events: number;
  /** Without repeats. */
  readonly undecided: readonly UndecidedProperty[];
}

/** While shrinking, safety is checked about this many times per run, or after every event in shorter runs. */
const CHECKS_PER_RUN = 100;

/**
 * Fuzzes a protocol. Deterministic for a given seed. Yields progress between runs, where the caller may
 * cancel.
 */
export function* fuzz(options: FuzzOptions): Generator<FuzzProgress, FuzzResult> {
  const { createConfig, properties, protocol, schedules, seed, workload: calls } = options;
  const { nemesis, events: baselineEvents } = createNemesisConfig(
    createConfig({ seed: null, calls }),
    protocol,
    options,
  );
  const checks: CheckOptions = {
    properties,
    interval: Math.max(1, Math.floor(baselineEvents / CHECKS_PER_RUN)),
  };
  const undecided = new Map<string, UndecidedProperty>();
  let events = 0;
  for (let scheduleIndex = 0; scheduleIndex < schedules; scheduleIndex++) {
    const schedule = generateSchedule(nemesis, seed, scheduleIndex);
    yield { phase: 'searching', schedules: scheduleIndex, events, steps: schedule.faults.length };
    const result = runTrial(createConfig({ seed: schedule.seed, calls }), protocol, schedule.faults, checks);
    events += result.events;
    for (const item of result.undecided) undecided.set(formatUndecided(item), item);
    if (result.violation === null) continue;
    const firstFailure = { scheduleIndex, result, trial: toTrial(schedule.seed, result, calls) };
    const counterexample = yield* minimize(options, nemesis, checks, firstFailure, events);
    return { counterexample, schedules: scheduleIndex, events, undecided: [...undecided.values()] };
  }
  return { counterexample: null, schedules, events, undecided: [...undecided.values()] };
}

interface Failure {
  readonly scheduleIndex: number;
  readonly result: TrialResult;
  readonly trial: FuzzCase;
}

const toTrial = (seed: number | null, { steps }: TrialResult, calls: FuzzCase['calls']): FuzzCase => ({
  seed,
  faults: steps.map(({ at, command }) => ({ at, command })),
  calls,
});

/**
 * Shrinks the first failure, then searches for shorter runs that violate the same property, because shrinking
 * cannot make a violation occur in, say, an earlier Raft term. Half of the budget goes to new schedules and
 * half to perturbations of the best run.
 */
function* minimize(
  options: FuzzOptions,
  nemesis: NemesisConfig,
  checks: CheckOptions,
  firstFailure: Failure,
  events: number,
): Generator<FuzzProgress, Counterexample> {
  const { createConfig, protocol, seed, workload: calls } = options;
  const { property } = firstFailure.result.violation as Violation;
  const targetChecks: CheckOptions = {
    ...checks,
    properties: checks.properties.filter(({ name }) => name === property),
    stopsAtViolation: true,
  };
  const budgetUsed = { events: 0 };
  const createProgress = (steps: number): FuzzProgress => ({
    phase: 'shrinking',
    schedules: firstFailure.scheduleIndex,
    events,
    steps,
  });
  let best = yield* shrinkFailure(
    options,
    targetChecks,
    firstFailure,
    Number.POSITIVE_INFINITY,
    budgetUsed,
    createProgress,
  );
  budgetUsed.events = 0;
  for (
    let scheduleIndex = firstFailure.scheduleIndex + 1;
    best.shrunk.slice !== null && budgetUsed.events < options.refineEvents;
    scheduleIndex++
  ) {
    yield createProgress(best.shrunk.steps.length);
    const schedule =
      2 * budgetUsed.events < options.refineEvents
        ? { ...generateSchedule(nemesis, seed, scheduleIndex), calls }
        : perturbTrial(best.shrunk.trial, seed, scheduleIndex);
    const maxEvents = best.shrunk.violation.index;
    const config = createConfig(schedule);
    const boundedChecks: CheckOptions = { ...targetChecks, maxEvents };
    // Most schedules pass, and a safety violation is never undone, so judging the end is enough to discard them.
    let result = runTrial(config, protocol, schedule.faults, { ...boundedChecks, stopsAtViolation: false });
    if (result.violation !== null) result = runTrial(config, protocol, schedule.faults, boundedChecks);
    budgetUsed.events += result.events;
    if (result.violation === null) continue;
    const nextFailure = {
      scheduleIndex,
      result,
      trial: toTrial(schedule.seed, result, schedule.calls),
    };
    // Shrinking removes faults but rarely shortens the causal slice, so skip runs whose slice is too long.
    const explanation = explainFailure(options, targetChecks, nextFailure.trial);
    budgetUsed.events += SLICE_COST_IN_RUNS * result.events;
    const maxSteps = explanation.slice?.steps ?? 0;
    if (maxSteps > getSize(best)) continue;
    const candidate = yield* shrinkFailure(
      options,
      targetChecks,
      nextFailure,
      maxSteps,
      budgetUsed,
      createProgress,
    );
    if (getSize(candidate) < getSize(best)) best = candidate;
  }
  return {
    ...best,
    scheduleIndex: firstFailure.scheduleIndex,
    steps: firstFailure.result.steps,
    trial: firstFailure.trial,
  };
}

/** Computing a causal slice costs about as much as this many runs. */
const SLICE_COST_IN_RUNS = 5;

/** The size of a counterexample: its causal steps plus its commands. */
const getSize = ({ shrunk }: Counterexample): number =>
  (shrunk.slice?.steps ?? Number.POSITIVE_INFINITY) + shrunk.steps.length;

/** Finds when a trial's violation starts, and its causal slice. */
function explainFailure(
  { createConfig, protocol }: FuzzOptions,
  targetChecks: CheckOptions,
  trial: FuzzCase,
) {
  const config = createConfig(trial);
  const location = locateViolation(config, protocol, trial, targetChecks);
  const slice = findCausalSlice(
    config,
    protocol,
    location.steps,
    location.violation,
    targetChecks.properties[0] as Property,
  );
  return { ...location, slice };
}

function* shrinkFailure(
  options: FuzzOptions,
  targetChecks: CheckOptions,
  { scheduleIndex, result, trial }: Failure,
  /** Candidates whose causal slice has more steps are rejected. */
  maxSteps: number,
  budgetUsed: { events: number },
  createProgress: (steps: number) => FuzzProgress,
): Generator<FuzzProgress, Counterexample> {
  const { createConfig, protocol, maxShrinkRuns } = options;
  let steps = trial.faults.length;
  const fails = (candidate: FuzzCase): boolean => {
    const { violation, events } = runTrial(createConfig(candidate), protocol, candidate.faults, targetChecks);
    budgetUsed.events += events;
    if (violation === null) return false;
    if (maxSteps < Number.POSITIVE_INFINITY) {
      budgetUsed.events += SLICE_COST_IN_RUNS * violation.index;
      if ((explainFailure(options, targetChecks, candidate).slice?.steps ?? 0) > maxSteps) return false;
    }
    steps = candidate.faults.length;
    return true;
  };
  const shrinker = shrink(trial, fails, maxShrinkRuns);
  for (;;) {
    const next = shrinker.next();
    if (!next.done) {
      yield createProgress(steps);
      continue;
    }
    const shrunkTrial = next.value;
    const { property } = result.violation as Violation;
    return {
      property,
      scheduleIndex,
      steps: result.steps,
      trial,
      shrunk: { trial: shrunkTrial, ...explainFailure(options, targetChecks, shrunkTrial) },
    };
  }
}

/** Reruns a trial, checking after every event, to find the point from which the property stays violated. */
function locateViolation(
  config: SimulationConfig,
  protocol: Protocol,
  { faults }: FuzzCase,
  { properties }: CheckOptions,
): { readonly steps: readonly RunInput[]; readonly violation: Violation; readonly events: number } {
  const currentViolation: { since: Violation | null } = { since: null };
  const { violation, events, steps } = runTrial(config, protocol, faults, {
    properties,
    interval: 1,
    stopsAtViolation: true,
    onCheck: (property, holds, index, at) => {
      currentViolation.since = holds ? null : (currentViolation.since ?? { property, index, at });
    },
  });
  return { steps, violation: currentViolation.since ?? (violation as Violation), events };
}
