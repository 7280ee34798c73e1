/** The result that the stage shows. It speaks only of the run on the stage. */

import type { ProtocolModule } from '#/engine/contracts';
import { continueAfterRepair, getRepairCommands } from '#/engine/runs/repair';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { createSnapshot, getSpec, getVisibleResult, type Result, type RunState } from './result';

/** Whether the outcome changes if the user restarts every node and repairs every cut at the end. */
function doesRepairHelp(
  scenario: Scenario,
  module: ProtocolModule,
  { view, history, checkpoint }: RunState,
  before: Result,
): boolean {
  if (!checkpoint) return false;
  // Finding the harm that stays has already shown that a repair brings the rest.
  if (before.harm !== null) return true;
  // Under load there are always new requests, and too many events to check that.
  if (module.meter) return true;
  const repairs = getRepairCommands(scenario, view, history).filter(({ verb }) =>
    ['heal', 'resume', 'restart'].includes(verb),
  );
  const copy = continueAfterRepair(scenario, module, checkpoint, history, repairs);
  const run = { ...copy, metrics: null, checkpoint: null };
  const snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, true);
  const after = getVisibleResult(scenario, module, run, snapshot);
  return after.property !== before.property || after.requests.answered > before.requests.answered;
}

/**
 * Judges a run for the stage. It suggests a repair only if that would change the outcome, which it finds out by
 * simulating a repaired copy.
 * @param snapshot Defaults to that of a run that has ended.
 */
export function getStageResult(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, true),
): Result {
  const result = getVisibleResult(scenario, module, run, snapshot);
  const isRepairUseless = result.suggestion !== null && !doesRepairHelp(scenario, module, run, result);
  return isRepairUseless ? { ...result, suggestion: null } : result;
}

/** Returns what the stage says after a result's first sentence. May be empty. */
export const formatStageReason = ({ why, suggestion, waiting }: Result): string =>
  [why, suggestion ?? waiting].filter(Boolean).join(' ');
