/**
 * Finds the faults that cause the result of a learner's code, by running it again without some of them. A protocol's
 * spec gives its own reasons, but no spec can know why a learner's code fails.
 */

import type { Subject } from '#/engine/contracts';
import { createFormatContext } from '#/engine/presentation/labels';
import { getResult, type Result } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import type { TimedCommand } from '#/engine/scenario/faults';
import { ddmin } from '#/engine/search/shrink/ddmin';
import { type Command, extractHistory, type RunHistory, SimulationError, type Verb } from '#/engine/sim';
import { formatList, formatTimes } from '#/engine/text';
import type { Exercise } from './exercise';
import { createScenario, type ExerciseRun } from './exercise-run';
import { formatCause } from './format-cause';
import type { Program } from './program';

/** With more faults than this, the search takes too long and its answer is too long to read. */
const MAX_FAULTS = 24;
const MAX_NAMED_CAUSES = 3;
/** From this many requests on, any change to a run shifts their number a little. */
const BULK_SIZE = 20;

/** Completes "The exercise assumes that …", for each fault that an exercise may exclude. */
const ASSUMPTIONS: Partial<Record<Verb, string>> = {
  crash: 'no node crashes',
  drop: 'no message is lost',
  delay: 'no message is late',
  cut: 'no link is cut',
  duplicate: 'no message is duplicated',
  pause: 'no node pauses',
  clock: 'no clock jumps',
};

function getFaultVerbs(command: Command): readonly Verb[] {
  if (command.verb !== 'rule') return [command.verb];
  return (['drop', 'duplicate'] as const).filter((verb) => command.rules[verb === 'drop' ? 'loss' : verb]);
}

/** The toolbar offers every fault, so the result must say when one goes beyond the task. */
function findBrokenAssumption({ nodes, faults }: Exercise, { outages, commands }: RunHistory): string | null {
  const excluded = commands.flatMap(getFaultVerbs).filter((verb) => !faults.includes(verb));
  const assumption = [
    outages.some(({ isDiskLost }) => isDiskLost) && 'no disk is lost',
    outages.some(({ node }) => nodes.some(({ id, service }) => id === node && service)) &&
      'Faultline’s own nodes don’t crash',
    ...excluded.map((verb) => ASSUMPTIONS[verb]),
  ].find(Boolean);
  return assumption ? `The exercise assumes that ${assumption}.` : null;
}

/** Whether two results are the same kind of failure, whatever its size. */
const isSameKind = (a: Result, b: Result): boolean =>
  a.status === b.status && a.harm === b.harm && a.property === b.property;

/** Whether two results are the same failure, of the same requests. */
function isSameResult(a: Result, b: Result): boolean {
  if (!isSameKind(a, b)) return false;
  const [size, otherSize] = [a.involved.length, b.involved.length];
  if (size >= BULK_SIZE) return Math.abs(size - otherSize) <= size / 10;
  // Times and positions shift with every fault, so they are left out.
  const describe = (subject: Subject) => `${subject.node} ${'index' in subject ? subject.name : subject.id}`;
  return a.involved.map(describe).sort().join() === b.involved.map(describe).sort().join();
}

function formatCauses(clauses: readonly string[]): string {
  const causes = [...new Set(clauses)].map((clause) => {
    const count = clauses.filter((other) => other === clause).length;
    return count > 1 ? `${clause} ${formatTimes(count)}` : clause;
  });
  if (causes.length === 0) return 'This happens even without a fault.';
  const hidden = causes.length - MAX_NAMED_CAUSES;
  const named = hidden > 1 ? [...causes.slice(0, MAX_NAMED_CAUSES), `${hidden} more faults`] : causes;
  return `Cause: ${formatList(named)}.`;
}

/**
 * Names a set of faults that is enough to cause a run's result, and from which none can be removed: "Cause: Shop
 * crashed." Adds the assumption of the exercise that those faults break, if any.
 * @param steps Replaces `run.steps`.
 * @returns An empty string if the result is `ok`, or the run has no faults or very many.
 */
export function explainFaults(
  { exercise, module }: Program,
  run: ExerciseRun,
  steps: readonly TimedCommand[],
): string {
  const scenario = createScenario(exercise, run);
  const context = createFormatContext(scenario, module);
  function judge(commands: readonly TimedCommand[]) {
    const played = simulateFullRun(scenario, module, {}, commands);
    return { result: getResult(scenario, module, played), history: extractHistory(played.history) };
  }
  let { result, history } = judge(steps);
  const faults = steps.filter(({ command }) => formatCause(command, context) !== null);
  if (result.status === 'ok' || faults.length === 0 || faults.length > MAX_FAULTS) return '';

  /** Whether these faults alone give the result. If so, `history` becomes that of their run. */
  function reproduces(kept: readonly TimedCommand[], isSame = isSameResult): boolean {
    const remaining = steps.filter((step) => kept.includes(step) || !faults.includes(step));
    try {
      // Event indexes shift when a fault is removed, but times stay.
      const other = judge(remaining.map(({ at, command }) => ({ at, command })));
      if (!isSame(result, other.result)) return false;
      history = other.history;
      return true;
    } catch (error) {
      // A run that only a removed fault kept within the simulator's limits shows nothing.
      if (error instanceof SimulationError) return false;
      throw error;
    }
  }
  // The search drops its first items first, so the earliest faults get the blame.
  const search = ddmin(faults.toReversed(), (kept) => reproduces(kept));
  let next = search.next();
  while (!next.done) next = search.next();
  let blamed = next.value.toReversed();

  // A client's crash removes its calls from the sentence, which doesn't make it the cause of the violation.
  const isClientCrash = ({ command }: TimedCommand) =>
    command.verb === 'crash' && history.requests.some(({ node }) => node === command.node);
  for (const crash of result.status === 'violated' ? blamed.filter(isClientCrash) : []) {
    const others = blamed.filter((other) => other !== crash);
    if (reproduces(others, isSameKind)) blamed = others;
  }
  const causes = formatCauses(blamed.flatMap(({ command }) => formatCause(command, context) ?? []));
  const assumption = blamed.length > 0 && findBrokenAssumption(exercise, history);
  return assumption ? `${causes} ${assumption}` : causes;
}
