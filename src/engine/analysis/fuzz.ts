/**
 * Fuzzes a scenario with random fault schedules within its protocol's assumptions. A counterexample is an
 * ordinary run (variant and steps) that a link can carry.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { getSpecProperty, type Judgement, judgeRun } from '#/engine/results/judge-run';
import { getScenarioProperties } from '#/engine/results/properties';
import { getSpec } from '#/engine/results/snapshot';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getActionCommands } from '#/engine/scenario/action-commands';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import type { UndecidedProperty } from '#/engine/search';
import {
  type FuzzCase,
  type Counterexample as FuzzCounterexample,
  type FuzzProgress,
  fuzz,
  type Property,
  type TrialRun,
} from '#/engine/search';
import { encodeLink } from '#/engine/share-links/codec';
import { createPayload, type RunPayload } from '#/engine/share-links/payload';
import { type LinkRef, type NodeId, Recording, SimulationError, type Verb } from '#/engine/sim';

export interface FuzzScenarioOptions {
  readonly variant?: Variant;
  /** The name of a mutant of the protocol. */
  readonly mutant?: string;
  /** Defaults to `getDefaultProperties`. */
  readonly properties?: readonly string[];
  readonly schedules?: number;
  /** The seed of the fault schedules. */
  readonly seed?: number;
  /** The maximum number of faults per schedule. */
  readonly maxFaults?: number;
  /** Overrides the faults that the protocol assumes. Violations are to be expected beyond its assumptions. */
  readonly verbs?: readonly Verb[];
  /** The maximum number of runs while shrinking. */
  readonly maxShrinkRuns?: number;
  /** The event budget for finding a smaller counterexample after the first. */
  readonly extraEvents?: number;
}

/** Why a run violates a property. */
interface Explanation {
  readonly property: string;
  /** The spec's sentence, such as “Term 2 had two leaders: S1 and S3.” */
  readonly sentence: string;
  /**
   * The indexes of a minimal set of events that causes the violation, ascending and ending with the violating
   * event. If only the end of the run shows it, all events up to that one.
   */
  readonly causalPast: readonly number[];
  /** How many of these events a learner would have to trigger to reproduce the violation by hand. */
  readonly steps: number;
}

/** A shrunk counterexample that can be opened as a run. */
export interface Counterexample {
  readonly property: string;
  /** The number of the failing schedule; 0 is the fault-free run. */
  readonly scheduleNumber: number;
  /** The number of steps before shrinking. */
  readonly originalStepCount: number;
  readonly variant: Variant;
  readonly steps: FuzzCounterexample['shrunk']['steps'];
  /** The event index from which the property is violated. */
  readonly index: number;
  readonly at: number;
  readonly explanation: Explanation;
  readonly payload: RunPayload;
  /** Null if the run is too long for a link. */
  readonly link: string | null;
}

export interface FuzzScenarioResult {
  readonly properties: readonly string[];
  readonly counterexample: Counterexample | null;
  /** The number of schedules that passed. */
  readonly schedules: number;
  readonly events: number;
  readonly undecided: readonly UndecidedProperty[];
}

const DEFAULTS = { schedules: 1_000, seed: 1, maxFaults: 8, maxShrinkRuns: 2_000, extraEvents: 60_000 };

/** Returns the property that the mutant violates or, without a mutant, those of the scenario's fuzz report. */
export function getDefaultProperties(scenario: Scenario, module: ProtocolModule, mutant?: string): string[] {
  const violated = mutant === undefined ? undefined : module.mutants?.[mutant]?.breaks;
  if (violated !== undefined) return [violated];
  const { guaranteed, informational } = getScenarioProperties(scenario, module);
  return [...guaranteed, ...informational];
}

function resolveProperties(scenario: Scenario, module: ProtocolModule, names: readonly string[]): Property[] {
  if (names.length === 0) throw new SimulationError(`${module.protocol.name}: no property to check.`);
  // All properties of a run share one measurement.
  let last: { run: TrialRun; judgement: Judgement } | undefined;
  return names.map((name) => ({
    name,
    isSafety: getSpecProperty(getSpec(scenario, module), name).isSafety,
    holds(run) {
      if (last?.run !== run) last = { run, judgement: judgeRun(scenario, module, run, run.hasEnded) };
      return last.judgement.findViolation(name) === null;
    },
  }));
}

/** Returns the distinct calls that the fuzzer may make, from the workload and the actions. */
function collectCalls(scenario: Scenario) {
  const workload = (scenario.workload ?? []).map(({ node, op }) => ({ node: node as NodeId, op }));
  const actionCalls = scenario.actions
    .flatMap(getActionCommands)
    .flatMap(({ command }) => (command.verb === 'invoke' ? [{ node: command.node, op: command.op }] : []));
  const unique = new Map([...workload, ...actionCalls].map((call) => [JSON.stringify(call), call]));
  return [...unique.values()] as { node: NodeId; op: { f: string; value?: never } }[];
}

/**
 * Fuzzes a scenario, yielding progress so that the caller can cancel.
 * @throws {SimulationError} If a property is unknown or the variant is invalid.
 */
export function* fuzzScenario(
  scenario: Scenario,
  module: ProtocolModule,
  options: FuzzScenarioOptions = {},
): Generator<FuzzProgress, FuzzScenarioResult> {
  const variant = applyMutant(module, options);
  const properties = options.properties ?? getDefaultProperties(scenario, module, options.mutant);
  const config = buildConfig(scenario, module, variant);
  const mayCrash = scenario.explore?.mayCrash;
  const getTrialVariant = ({ seed, calls }: Pick<FuzzCase, 'seed' | 'calls'>): Variant => ({
    ...variant,
    ...(seed === null ? {} : { seed }),
    ...(calls === config.workload ? {} : { workload: calls as NonNullable<Variant['workload']> }),
  });
  const { counterexample: violation, ...stats } = yield* fuzz({
    protocol: module.protocol,
    createConfig: (trial) => buildConfig(scenario, module, getTrialVariant(trial)),
    workload: config.workload ?? [],
    properties: resolveProperties(scenario, module, properties),
    schedules: options.schedules ?? DEFAULTS.schedules,
    seed: options.seed ?? DEFAULTS.seed,
    maxFaults: options.maxFaults ?? DEFAULTS.maxFaults,
    maxShrinkRuns: options.maxShrinkRuns ?? DEFAULTS.maxShrinkRuns,
    refineEvents: options.extraEvents ?? DEFAULTS.extraEvents,
    calls: collectCalls(scenario),
    ...(options.verbs ? { verbs: options.verbs } : {}),
    driftPpm: module.getMaxDriftPpm?.(config.params ?? {}) ?? 0,
    ...(mayCrash ? { mayCrash } : {}),
    ...(scenario.explore?.cut ? { permanentCuts: scenario.explore.cut as readonly LinkRef[] } : {}),
  });
  const result =
    violation && buildCounterexample(scenario, module, violation, getTrialVariant(violation.shrunk.trial));
  return { ...stats, properties, counterexample: result };
}

function applyMutant(module: ProtocolModule, { mutant, variant = {} }: FuzzScenarioOptions): Variant {
  if (mutant === undefined) return variant;
  const mutantParams = module.mutants?.[mutant]?.params ?? {};
  return { ...variant, params: { ...mutantParams, ...variant.params, mutant } };
}

/** Replays a violation in a recording, to build its payload and explanation. */
function buildCounterexample(
  scenario: Scenario,
  module: ProtocolModule,
  { scheduleIndex, property, shrunk, steps }: FuzzCounterexample,
  variant: Variant,
): Counterexample {
  const { at, index } = shrunk.violation;
  const config = buildConfig(scenario, module, variant);
  const recording = new Recording(config, module.protocol, { steps: shrunk.steps });
  recording.advance(at);
  const runAtViolation = { view: recording.viewAt(index), history: recording.historyAt(index) };
  const { isSafety } = getSpecProperty(getSpec(scenario, module), property);
  const sentence =
    (isSafety ? judgeRun(scenario, module, runAtViolation, false).findViolation(property) : null) ??
    judgeRun(scenario, module, simulateFullRun(scenario, module, variant, shrunk.steps)).findViolation(
      property,
    );
  if (sentence === null) throw new SimulationError(`The counterexample to "${property}" does not replay.`);
  const payload = createPayload({ scenario, module, variant, recording, index, at });
  return {
    property,
    scheduleNumber: scheduleIndex,
    originalStepCount: steps.length,
    variant,
    steps: shrunk.steps,
    index,
    at,
    explanation: {
      property,
      sentence,
      causalPast: shrunk.slice?.events ?? Array.from({ length: index }, (_, i) => i + 1),
      steps: shrunk.slice?.steps ?? index,
    },
    payload,
    link: encodeLink(payload),
  };
}
