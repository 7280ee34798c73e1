/** Answers what happens once a run's faults end. The answer is another, longer run, with a result of its own. */

import type { ProtocolModule, RunSnapshot, Subject } from '#/engine/contracts';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getRepairCommands } from '#/engine/runs/repair';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { getRecoveryPeriod } from '#/engine/scenario/time-limit';
import type { Command } from '#/engine/sim';
import { findSafetyViolations } from './findings';
import { findBrokenObligations, lookAhead } from './lasting-harm';
import { getResult, type Result } from './result';
import { getSpec, type RunState } from './snapshot';

/** A result, with the commands that replay its run. */
export interface JudgedCommands {
  readonly commands: readonly TimedCommand[];
  readonly result: Result;
  /** True if repairs were appended to the commands. Show the result with `prefixRepair` then. */
  readonly isRepaired: boolean;
}

function getStartTime(subject: Subject): number {
  if ('at' in subject) return subject.at;
  if ('startedAt' in subject) return subject.startedAt;
  return subject.invokedAt;
}

/** Whether a safety property breaks after the repair, through no fault of the repair itself. */
function becomesUnsafe(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  repairs: readonly Command[],
): boolean {
  const spec = getSpec(scenario, module);
  if (Object.keys(spec.safety).length === 0) return false;
  // What goes wrong only among later requests is no part of this run.
  const isFromRun = (subject: Subject) => getStartTime(subject) <= run.view.at;
  const listBroken = (copy: RunSnapshot | null) =>
    (copy ? findSafetyViolations(spec, spec.measure(copy)) : []).flatMap(
      ({ property, harm, involved, originals = [] }) =>
        harm && (involved.length === 0 || [...involved, ...originals].some(isFromRun)) ? property : [],
    );
  const broken = listBroken(lookAhead(scenario, module, run));
  if (broken.length === 0) return false;
  // Setting a clock right makes it jump, which is a fault of its own. Harm counts only if it comes without that too.
  const keepsClocks = ({ verb }: Command) => verb !== 'clock';
  return (
    repairs.every(keepsClocks) ||
    listBroken(lookAhead(scenario, module, run, keepsClocks)).some((property) => broken.includes(property))
  );
}

/** Whether an obligation that the result shows as waiting is not met after the repair either. */
function staysUnmet(scenario: Scenario, module: ProtocolModule, run: RunState, result: Result): boolean {
  const { liveness } = getSpec(scenario, module);
  const owed = result.properties.flatMap(({ property, verdict }) =>
    verdict === 'violated' && liveness[property]?.harm ? property : [],
  );
  const copy = result.harm === null && owed.length > 0 ? lookAhead(scenario, module, run) : null;
  return (
    copy !== null &&
    findBrokenObligations(scenario, module, copy).some(({ property }) => owed.includes(property))
  );
}

/**
 * Judges a run, and asks whether ending its faults would bring out harm that it doesn't show yet, as when a paused
 * leader wakes up and writes. If so, appends the repairs to the commands, which extends the run, and returns that
 * run instead. Either way, `result` is what the stage says at the end of `commands`.
 * @param commands The user's commands, in time order.
 * @param run The run of these commands, if the caller has it already.
 * @throws {SimulationError} If the variant is invalid.
 */
export function judgeWithRepair(
  scenario: Scenario,
  module: ProtocolModule,
  variant: Variant,
  commands: readonly TimedCommand[],
  run: RunState = simulateFullRun(scenario, module, variant, commands),
): JudgedCommands {
  const result = getResult(scenario, module, run);
  const unrepaired = { commands, result, isRepaired: false };
  if (result.harm === 'wrong' || getRecoveryPeriod(scenario) === 0) return unrepaired;
  const repairs = getRepairCommands(scenario, run.view, run.history);
  if (repairs.length === 0) return unrepaired;
  if (!becomesUnsafe(scenario, module, run, repairs) && !staysUnmet(scenario, module, run, result))
    return unrepaired;
  const extended = [...commands, ...repairs.map((command) => ({ at: run.view.at, command }))];
  // A run of fixed length would end before the repair has had any effect.
  const extensible = scenario.runLength === 'fixed' ? { ...scenario, runLength: undefined } : scenario;
  // The copy that looked ahead has no load metrics, which a sentence may need.
  const repaired = simulateFullRun(extensible, module, variant, extended);
  return { commands: extended, result: getResult(scenario, module, repaired), isRepaired: true };
}
