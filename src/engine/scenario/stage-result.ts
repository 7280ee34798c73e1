/**
 * The result that the stage shows. A spec sees one run, so it can't know whether a fault mattered, or who would have
 * come if a node had been up. This finds both by running the try again without some of the user's faults.
 */

import type { ProtocolModule, RunSnapshot } from '#/engine/contracts';
import {
  type Command,
  type HistoryEvent,
  type RunCheckpoint,
  Simulation,
  SimulationError,
} from '#/engine/sim';
import { formatCount, formatList } from '#/engine/text';
import type { TimedCommand } from './faults';
import { quoteName } from './format-result';
import { continueAfterRepair, getRepairCommands, LINK_FAILURES } from './repair';
import { createSnapshot, getSpec, getVisibleResult, type Result, type RunState } from './result';
import type { Scenario } from './schema/scenario';
import { getRecoveryPeriod } from './time-limit';

/** The page waits for the comparisons, so together they simulate at most this many events. */
const MAX_EVENTS = 100_000;

const FAULT_NOUNS: Partial<Record<Command['verb'], string>> = {
  crash: 'crash',
  pause: 'pause',
  cut: 'cut',
  drop: 'drop',
  delay: 'delay',
};

function getFaultNoun(command: Command): string | undefined {
  if (command.verb !== 'rule') return FAULT_NOUNS[command.verb];
  if (!LINK_FAILURES.some((rule) => command.rules[rule])) return undefined;
  return command.rules.delayUs ? 'delay' : 'fault';
}

const formatFaults = ([first, second]: readonly TimedCommand[]): string =>
  `added ${first && !second ? getFaultNoun(first.command) : 'faults'}`;

/** Any fault shifts times and counts, which doesn't make it the reason. */
const hasSameReason = (a: Result, b: Result): boolean =>
  a.why?.replace(/\b\d[\d,.]*/g, '') === b.why?.replace(/\b\d[\d,.]*/g, '');

interface JudgedRun {
  readonly result: Result;
  readonly snapshot: RunSnapshot;
}

/** Runs a try without some of its steps, up to the same time. Returns null if that takes too many events. */
type Rerun = (removed: readonly TimedCommand[]) => JudgedRun | null;

function createRerun(
  scenario: Scenario,
  module: ProtocolModule,
  end: RunCheckpoint,
  steps: readonly TimedCommand[],
): Rerun {
  let eventsLeft = MAX_EVENTS;
  const atUs = Math.max(scenario.stop.atUs, end.state.graceEndsAt);
  const extended = {
    ...scenario,
    stop: { ...scenario.stop, atUs },
    gracePeriodUs: getRecoveryPeriod(scenario),
  };
  return (removed) => {
    if (end.state.index > eventsLeft) return null;
    const history: HistoryEvent[] = [];
    const config = { ...end.config, stop: { atUs, events: eventsLeft } };
    const simulation = new Simulation(config, module.protocol, { trace: null, history });
    try {
      for (const step of steps)
        if (!removed.includes(step)) simulation.run(step.at).apply(step.command, step.at);
      eventsLeft -= simulation.run().index;
    } catch (error) {
      // Only a removed fault kept the run within the simulator's limits.
      if (error instanceof SimulationError) return null;
      throw error;
    }
    if (eventsLeft <= 0) return null;
    const checkpoint = { config, state: simulation.checkpoint() };
    const run = { view: simulation.view(), history, metrics: null, checkpoint };
    const snapshot = createSnapshot(extended, module, getSpec(scenario, module), run, true);
    return { snapshot, result: getVisibleResult(extended, module, run, snapshot) };
  };
}

/** Returns a sentence to replace a reason that depends on faults which the result doesn't need, or else null. */
function correctReason(
  result: Result,
  faults: readonly TimedCommand[],
  baseline: Result,
  rerun: Rerun,
  isUnderLoad: boolean,
): string | null {
  if (result.status === 'ok' || result.why === null) return null;
  // Under load, a sentence may cover only the last seconds, so it doesn't tell two runs apart.
  const isSame = ({ status, text, requests }: Result) =>
    status === result.status &&
    text === result.text &&
    (!isUnderLoad || requests.answered === result.requests.answered);
  const format = (condition: string, other: Result) =>
    hasSameReason(result, other)
      ? null
      : `This also happens ${condition}${other.why ? `: ${other.why}` : '.'}`;
  if (isSame(baseline)) return format(`without the ${formatFaults(faults)}`, baseline);
  let smallest = result;
  const needless: TimedCommand[] = [];
  for (const fault of faults.toReversed()) {
    const other = needless.length < faults.length - 1 && rerun([...needless, fault])?.result;
    if (!other || !isSame(other)) continue;
    needless.push(fault);
    smallest = other;
  }
  return format('with fewer faults', smallest);
}

/** Returns the nodes that the user crashed and that started fewer requests than in the baseline, with how many. */
function findUnstarted(snapshot: RunSnapshot, baseline: RunSnapshot, faults: readonly TimedCommand[]) {
  const crashed = new Set(faults.flatMap(({ command }) => (command.verb === 'crash' ? command.node : [])));
  return [...crashed].flatMap((node) => {
    const countIn = ({ requests }: RunSnapshot) => requests.filter((request) => request.node === node).length;
    const count = countIn(baseline) - countIn(snapshot);
    return count > 0 ? { name: quoteName(snapshot.getName(node)), count } : [];
  });
}

/** Whether the result changes if the user restarts every node and repairs every cut at the end. */
function doesRepairHelp(
  scenario: Scenario,
  module: ProtocolModule,
  { view, history }: RunState,
  end: RunCheckpoint,
  result: Result,
): boolean {
  // Under load there are always new requests, and too many events to check that.
  if (module.meter) return true;
  const repairs = getRepairCommands(scenario, view, history).filter(({ verb }) =>
    ['heal', 'resume', 'restart'].includes(verb),
  );
  const copy = continueAfterRepair(scenario, module, end, history, repairs);
  const run = { ...copy, metrics: null, checkpoint: null };
  const snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, true);
  const { text, requests, effects } = getVisibleResult(scenario, module, run, snapshot);
  return text !== result.text || requests.answered !== result.requests.answered || effects !== result.effects;
}

/**
 * Judges a run for the stage. At its end, this may simulate it again, once and then once per fault. It suggests a
 * repair only if that would change the result.
 * @param steps The user's commands, in order.
 * @param snapshot Defaults to that of a run that has ended.
 */
export function getStageResult(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  steps: readonly TimedCommand[],
  snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, true),
): Result {
  const visible = getVisibleResult(scenario, module, run, snapshot);
  // An exercise has no recovery period, and its code can't be run again here.
  if (!visible.hasEnded || !run.checkpoint || getRecoveryPeriod(scenario) === 0) return visible;
  const isRepairUseless =
    visible.suggestion !== null && !doesRepairHelp(scenario, module, run, run.checkpoint, visible);
  const result = isRepairUseless ? { ...visible, suggestion: null } : visible;
  const faults = steps.filter(({ command }) => getFaultNoun(command));
  const rerun = createRerun(scenario, module, run.checkpoint, steps);
  const baseline = faults.length > 0 && rerun(faults);
  if (!baseline) return result;

  const [one, many] = getSpec(scenario, module).requests.noun;
  // A rerun has no load metrics, so its sentence is compared with one that has none either.
  const { text } = snapshot.load
    ? getVisibleResult(scenario, module, run, { ...snapshot, load: null })
    : result;
  const reason = correctReason({ ...result, text }, faults, baseline.result, rerun, Boolean(module.meter));
  const stopped = findUnstarted(snapshot, baseline.snapshot, faults);
  const unstarted = stopped.reduce((sum, { count }) => sum + count, 0);
  const extraFailures = snapshot.shortfall.length - baseline.snapshot.shortfall.length;
  // Neither a wrong answer nor the lesson's own reason accounts for these, and a spec can't see a repaired cut.
  const isUnexplained =
    result.harm === 'wrong' ||
    (result.why !== null && hasSameReason(result, baseline.result)) ||
    (extraFailures > 1 && steps.some(({ command }) => command.verb === 'heal'));
  const notes = reason ? [reason] : [];
  if (unstarted > 0) {
    const names = formatList(stopped.map(({ name }) => name));
    notes.push(`${formatCount(unstarted, one, many)} never started, because ${names} crashed.`);
  } else if (extraFailures > 0 && isUnexplained) {
    const more = baseline.snapshot.shortfall.length > 0 ? 'more ' : '';
    const failures = formatCount(extraFailures, more + one, more + many);
    notes.push(`With the ${formatFaults(faults)}, ${failures} got an error or no answer.`);
  }
  return {
    ...result,
    why: reason ? null : result.why,
    isNeutral: result.isNeutral || (result.status === 'ok' && unstarted > 0),
    comparison: { text: notes.join(' '), unstarted },
  };
}

/** Returns what the stage says after a result's first sentence. May be empty. */
export const formatStageReason = ({ why, comparison, suggestion }: Result): string =>
  [why, comparison?.text, suggestion].filter(Boolean).join(' ');

/** Returns the outcome on a try's tile, given the scene's summary. */
export function formatTile(summary: string, { text, comparison }: Result): string {
  if (!summary) return text;
  return comparison?.unstarted ? `${summary}, ${comparison.unstarted} unserved` : summary;
}
