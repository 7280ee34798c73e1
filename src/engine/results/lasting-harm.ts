/** Tells work that is lost from work that only waits, by looking ahead in a copy of the run with every fault ended. */

import type { ProtocolModule, RunSnapshot } from '#/engine/contracts';
import { continueAfterRepair, getRepairCommands } from '#/engine/runs/repair';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { getRecoveryPeriod } from '#/engine/scenario/time-limit';
import type { Command, NodeView, RunCheckpoint } from '#/engine/sim';
import { createSubjectMatcher, type Finding, findViolations } from './findings';
import { createSnapshot, getSpec, type RunState } from './snapshot';

/** Claims and scenes judge the same run many times. */
const repairedCopies = new WeakMap<RunCheckpoint, RunSnapshot | null>();

/**
 * Returns the end of a copy of a finished run that goes on after a repair, or null if the run has no checkpoint or
 * the copy is too large to simulate. No harm is then known to last.
 * @param isIncluded Selects some of the commands that end the faults. By default, all are applied.
 */
export function lookAhead(
  scenario: Scenario,
  module: ProtocolModule,
  { view, history, checkpoint }: RunState,
  isIncluded?: (repair: Command) => boolean,
): RunSnapshot | null {
  if (!checkpoint) return null;
  const cached = isIncluded ? undefined : repairedCopies.get(checkpoint);
  if (cached !== undefined) return cached;
  const repairs = getRepairCommands(scenario, view, history).filter((repair) => isIncluded?.(repair) ?? true);
  const copy = continueAfterRepair(scenario, module, checkpoint, history, repairs);
  const snapshot =
    copy && createSnapshot(scenario, module, getSpec(scenario, module), { ...copy, metrics: null }, true);
  if (!isIncluded) repairedCopies.set(checkpoint, snapshot);
  return snapshot;
}

/** Finds the obligations that a repaired copy leaves unmet, except those that might still be met after its limit. */
export function findBrokenObligations(
  scenario: Scenario,
  module: ProtocolModule,
  copy: RunSnapshot,
): Finding[] {
  const spec = getSpec(scenario, module);
  const facts = spec.measure(copy);
  const isFinal = copy.isSettled || getRecoveryPeriod(scenario) === 0;
  return findViolations(spec.liveness, facts, true).flatMap((violation) => {
    const definition = spec.liveness[violation.property];
    if (!definition?.harm) return [];
    const mayRecover = !isFinal && (definition.mayRecover?.(facts) ?? true);
    return mayRecover ? [] : { ...violation, harm: definition.harm };
  });
}

/** Whether a link is cut or a server is stopped. What the system owes doesn't wait for a client. */
function awaitsRepair({ view, requests }: RunSnapshot, serverRoles: readonly string[] = []): boolean {
  const isClient = ({ id, role }: NodeView) =>
    !serverRoles.includes(role) && requests.some(({ node }) => node === id);
  return (
    view.links.some(({ cut }) => cut) ||
    view.nodes.some((node) => node.status !== 'running' && !isClient(node))
  );
}

/**
 * Finds the obligations that are unmet at the end of a run, and stay so. Each is described as it is now, not as the
 * copy ends. If a repair would bring only a part of what is owed, the sentence says what is missing now, and the harm
 * is the rest.
 * @param facts What the spec has measured in `snapshot`.
 */
export function findLastingHarm(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  snapshot: RunSnapshot,
  facts: unknown,
): Finding[] {
  const { liveness, requests } = getSpec(scenario, module);
  const canRecover = getRecoveryPeriod(scenario) > 0;
  const copy = canRecover ? lookAhead(scenario, module, run) : snapshot;
  if (!copy || !run.checkpoint) return [];
  const isWaiting = canRecover && awaitsRepair(snapshot, requests.serverRoles);
  return findBrokenObligations(scenario, module, copy).flatMap(({ property, harm, involved }): Finding[] => {
    const present = liveness[property]?.findViolation(facts, false);
    const permanent = liveness[property]?.findViolation(facts, true);
    if (!present || !permanent) return [];
    const finding = { ...permanent, property, harm, text: permanent.lastingText ?? permanent.text };
    if (!isWaiting) return [finding];
    // That sentence foretells what the user should make a repair to see.
    if (permanent.lastingText) return [];
    const staying = permanent.involved.filter(createSubjectMatcher(involved));
    if (staying.length === permanent.involved.length) return [finding];
    return staying.length > 0 ? [{ ...present, property, harm, involved: staying, isPartial: true }] : [];
  });
}
