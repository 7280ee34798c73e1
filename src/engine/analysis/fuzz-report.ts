/**
 * Builds a scenario's fuzz report from random fault schedules and, within its bounds, model checking. Budgets
 * count events instead of time, so reports are reproducible. Only the default knob values are covered.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { getModelCheckName, getScenarioProperties } from '#/engine/results/properties';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Bounds, Scenario } from '#/engine/scenario/schema/scenario';
import { type Micros, Simulation } from '#/engine/sim';
import { exploreScenario, isClockRequiredError } from './explore';
import { type FuzzScenarioResult, fuzzScenario } from './fuzz';

/** The fuzzing result for one property. */
interface PropertyReport {
  readonly property: string;
  /** False if the property is only checked for information. */
  readonly isGuaranteed: boolean;
  /** The number of schedules that passed. */
  readonly schedules: number;
  /** The number of the violating schedule, where 1 is the fault-free run, or null. */
  readonly violatedBy: number | null;
  /** True if some runs could not be checked. */
  readonly hasUndecided: boolean;
  /** A URL fragment that opens a counterexample. Null if there is none or it is too long. */
  readonly link: string | null;
}

/** The result of model checking within the scenario's bounds. */
interface ExplorationReport extends Pick<Bounds, 'maxLost' | 'maxDuplicated' | 'maxCrashes'> {
  readonly redelivers: boolean;
  readonly states: number;
  /** False if a bound was reached. */
  readonly complete: boolean;
  /** The properties that were checked. */
  readonly properties: readonly string[];
  readonly violated: readonly string[];
}

export interface FuzzReport {
  readonly scenario: string;
  readonly properties: readonly PropertyReport[];
  /** The total over all schedules. */
  readonly events: number;
  /** The time at which long runs were cut off, or null if they ran to the end. */
  readonly truncatedAtUs: Micros | null;
  readonly exploration: ExplorationReport | null;
}

export interface FuzzReportBudget {
  /** The maximum number of schedules. */
  readonly schedules: number;
  /** The total event budget, estimated from the length of the fault-free run. */
  readonly events: number;
  /** Runs are cut off at the time when the fault-free run reaches this many events. */
  readonly eventsPerRun: number;
  /** The maximum number of states to check. */
  readonly states: number;
}

/** `states` must cover Paxos with three proposals, which has 119,865. */
export const DEFAULT_REPORT_BUDGET: FuzzReportBudget = {
  schedules: 500,
  events: 1_000_000,
  eventsPerRun: 40_000,
  states: 120_000,
};

/**
 * True for the many small scenarios that exist to expose a mutant (a deliberately broken protocol). They get
 * a smaller budget.
 */
const isMutantScenario = ({ name }: Scenario, { mutants = {} }: ProtocolModule): boolean =>
  Object.values(mutants).some(({ setup }) => setup?.bounds !== undefined && setup.scenario === name);

const reduceBudget = ({ schedules, events, eventsPerRun, states }: FuzzReportBudget): FuzzReportBudget => ({
  schedules: Math.ceil(schedules / 5),
  events: Math.ceil(events / 5),
  eventsPerRun,
  states: Math.ceil(states / 5),
});

/** Returns the guaranteed properties that were violated, which should be none. */
export const getViolatedGuarantees = ({ properties, exploration }: FuzzReport): readonly string[] => [
  ...new Set([
    ...properties
      .filter(({ isGuaranteed, violatedBy }) => isGuaranteed && violatedBy !== null)
      .map((report) => report.property),
    ...(exploration?.violated ?? []),
  ]),
];

/**
 * Fuzzes and model-checks a scenario.
 * @throws {SimulationError} If the scenario names an unknown property.
 */
export function createFuzzReport(
  scenario: Scenario,
  module: ProtocolModule,
  fullBudget: FuzzReportBudget = DEFAULT_REPORT_BUDGET,
): FuzzReport {
  const budget = isMutantScenario(scenario, module) ? reduceBudget(fullBudget) : fullBudget;
  const config = buildConfig(scenario, module);
  const { guaranteed, informational } = getScenarioProperties(scenario, module, config.params as never);
  const { events: baselineEvents, truncatedAtUs } = measureBaseline(
    new Simulation(config, module.protocol, { trace: null }),
    budget.eventsPerRun,
  );
  const truncated =
    truncatedAtUs === null ? scenario : { ...scenario, stop: { ...scenario.stop, atUs: truncatedAtUs } };
  const schedules = Math.max(
    1,
    Math.min(budget.schedules, Math.floor(budget.events / Math.max(1, baselineEvents))),
  );
  const reports: PropertyReport[] = [];
  let remaining = [...guaranteed, ...informational];
  let events = 0;
  while (remaining.length > 0) {
    const result = fuzzToEnd(truncated, module, remaining, schedules);
    events += result.events;
    const { counterexample, undecided } = result;
    const toReport = (property: string, violation: FuzzScenarioResult['counterexample']): PropertyReport => ({
      property,
      isGuaranteed: guaranteed.includes(property),
      schedules: result.schedules,
      violatedBy: violation && violation.scheduleNumber + 1,
      hasUndecided: undecided.some((item) => item.property === property),
      link: violation === null ? null : violation.link,
    });
    if (!counterexample) {
      reports.push(...remaining.map((property) => toReport(property, null)));
      break;
    }
    // Fuzz again without the violated property, so that it doesn't cut the others short.
    reports.push(toReport(counterexample.property, counterexample));
    remaining = remaining.filter((property) => property !== counterexample.property);
  }
  const order = [...guaranteed, ...informational];
  reports.sort((a, b) => order.indexOf(a.property) - order.indexOf(b.property));
  return {
    scenario: scenario.name,
    properties: reports,
    events,
    truncatedAtUs,
    exploration: scenario.explore ? modelCheck(scenario, module, guaranteed, budget) : null,
  };
}

function measureBaseline(
  simulation: Simulation,
  maxEvents: number,
): { readonly events: number; readonly truncatedAtUs: Micros | null } {
  while (simulation.index < maxEvents)
    if (!simulation.next()) return { events: simulation.index, truncatedAtUs: null };
  return { events: simulation.index, truncatedAtUs: simulation.now };
}

/** Fuzzes with just enough shrinking for a counterexample to fit in a link. */
function fuzzToEnd(
  scenario: Scenario,
  module: ProtocolModule,
  properties: readonly string[],
  schedules: number,
): FuzzScenarioResult {
  const fuzzer = fuzzScenario(scenario, module, {
    properties,
    schedules,
    maxShrinkRuns: 100,
    extraEvents: 0,
  });
  for (let next = fuzzer.next(); ; next = fuzzer.next()) if (next.done) return next.value;
}

/** Returns null if the protocol reads clocks, which the model checker doesn't support. */
function modelCheck(
  scenario: Scenario,
  module: ProtocolModule,
  properties: readonly string[],
  budget: FuzzReportBudget,
): ExplorationReport | null {
  const {
    maxLost,
    maxDuplicated,
    maxCrashes,
    redelivers = false,
    states: maxStates,
  } = scenario.explore as Bounds;
  try {
    const { states, complete, violations } = exploreScenario(scenario, module, {
      properties: properties.map((property) => getModelCheckName(module, property)),
      // Exploring without properties is fast, so the budget doesn't apply.
      bounds: { states: properties.length > 0 ? Math.min(maxStates, budget.states) : maxStates },
    });
    const violated = properties.filter((name) => Object.hasOwn(violations, getModelCheckName(module, name)));
    return { maxLost, maxDuplicated, maxCrashes, redelivers, states, complete, properties, violated };
  } catch (error) {
    if (isClockRequiredError(error)) return null;
    throw error;
  }
}
