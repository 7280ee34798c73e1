/** Measures how many messages a solution sends without faults, and how long its work takes. */

import { type FuzzCase, runTrial } from '#/engine/search/trial';
import { type Entry, extractHistory, type HistoryEvent, type Micros, type View } from '#/engine/sim';
import { getFaultFreeRun, getWorkload } from './exercise-run';
import { createConfig, getTimeLimit, MAX_EVENTS_PER_RUN } from './judge-trial';
import type { Program } from './program';
import { getRunFacts, type JudgedRun } from './properties';

/** Means over the exercise's own calls, and over several seeds. */
export interface Cost {
  /**
   * Null without calls. If the traffic never ends, a message counts only if it is sent while a call's work is
   * unfinished, or in direct response to such a message. So the time between the calls doesn't matter.
   */
  readonly messagesPerCall: number | null;
  /** The periodic traffic after all work is done. */
  readonly idleMessagesPerSecond: number;
  /**
   * From a call until it has returned and its work is done: the liveness properties with the harm `lost` hold.
   * Without calls, from the start until the first output. Null if that never happens.
   */
  readonly latencyMs: number | null;
}

export interface CostComparison {
  readonly own: Cost;
  /** Null if it was not measured. */
  readonly reference: Cost | null;
}

/** From a call, or from the start, until the work is done. */
interface BusyPeriod {
  readonly start: Micros;
  readonly end: Micros;
}

const SEEDS = [1, 2, 3, 4];
/** Leaves time for the last acknowledgements before idle traffic is counted. */
const DRAIN_US = 2_000_000;
const IDLE_US = 6_000_000;

const getMean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

/** Returns the first time at which a trial's last call has started and its work is done, or null. */
function findEndOfWork(program: Program, trial: FuzzCase): Micros | null {
  const { exercise, module } = program;
  // The others are about availability, and may need time to pass, as "the leader stays" does.
  const obligations = Object.values(exercise.liveness).filter(({ harm }) => harm === 'lost');
  const isDone = (run: JudgedRun) =>
    trial.calls.length === 0
      ? Object.keys(exercise.outputs).some((name) => run.getOutputs(name).length > 0)
      : run.getCalls().length === trial.calls.length &&
        run.waiting.length === 0 &&
        obligations.every((property) => property.findViolation(run) === null);
  const history: HistoryEvent[] = [];
  let checkedLength = 0;
  let end: Micros | null = null;
  function shouldStop(view: View): boolean {
    if (history.length === checkedLength || view.at < (trial.calls.at(-1)?.at ?? 0)) return false;
    checkedLength = history.length;
    if (isDone(getRunFacts(exercise, extractHistory(history), view))) end = view.at;
    return end !== null;
  }
  const checks = { properties: [], interval: 1, maxEvents: MAX_EVENTS_PER_RUN, history, shouldStop };
  runTrial(createConfig(program, trial, getTimeLimit(trial)), module.protocol, [], checks);
  return end;
}

/** Counts the messages that are sent in a busy period, or by the handler of such a message. */
function countBusyMessages(trace: readonly Entry[], periods: readonly BusyPeriod[]): number {
  const isBusy = ({ at }: Entry) => periods.some(({ start, end }) => start <= at && at <= end);
  const responses = new Set(
    trace.flatMap((entry) =>
      entry.type === 'delivered' && isBusy(trace[entry.cause] as Entry) ? entry.event : [],
    ),
  );
  return trace.filter((entry) => entry.type === 'sent' && (isBusy(entry) || responses.has(entry.event)))
    .length;
}

function* measureRun(program: Program, trial: FuzzCase): Generator<undefined, Cost> {
  const { calls } = trial;
  const periods: BusyPeriod[] = [];
  let isFinished = true;
  // Properties are about all calls at once. So each call is timed in a run that has no later ones.
  for (let length = Math.min(1, calls.length); length <= calls.length; length++) {
    yield;
    const start = calls[length - 1]?.at ?? 0;
    const end = findEndOfWork(program, { ...trial, calls: calls.slice(0, length) });
    isFinished &&= end !== null;
    periods.push({ start, end: end ?? start });
  }

  yield;
  const idleStart = Math.max(...periods.map(({ end }) => end)) + DRAIN_US;
  const trace: Entry[] = [];
  const checks = { properties: [], interval: MAX_EVENTS_PER_RUN, maxEvents: MAX_EVENTS_PER_RUN, trace };
  runTrial(createConfig(program, trial, idleStart + IDLE_US), program.module.protocol, [], checks);
  const sent = trace.filter(({ type }) => type === 'sent');
  const idleCount = sent.filter(({ at }) => at > idleStart).length;
  const busyCount = idleCount === 0 ? sent.length : countBusyMessages(trace, periods);
  return {
    messagesPerCall: calls.length === 0 ? null : busyCount / calls.length,
    idleMessagesPerSecond: idleCount / (IDLE_US / 1_000_000),
    latencyMs: isFinished ? getMean(periods.map(({ start, end }) => end - start)) / 1000 : null,
  };
}

/**
 * Deterministic, and independent of a test's seed. Yields between runs.
 * @throws {CodeError} If a sandbox fails, or the work budget is used up.
 */
export function* measureCost(program: Program): Generator<undefined, Cost> {
  const { exercise, budget } = program;
  budget.refill();
  const calls = getWorkload(exercise, getFaultFreeRun(exercise).calls);
  const costs: Cost[] = [];
  for (const seed of SEEDS) costs.push(yield* measureRun(program, { seed, faults: [], calls }));
  const getMeanOrNull = (values: readonly (number | null)[]) =>
    values.every((value) => value !== null) ? getMean(values) : null;
  return {
    messagesPerCall: getMeanOrNull(costs.map((cost) => cost.messagesPerCall)),
    idleMessagesPerSecond: getMean(costs.map((cost) => cost.idleMessagesPerSecond)),
    latencyMs: getMeanOrNull(costs.map((cost) => cost.latencyMs)),
  };
}
