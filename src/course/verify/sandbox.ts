/** Verifies a sandbox without a sweep: its schema, its names, its promises, its attack and its rounds. */

import { findDuplicates } from '#/engine/analysis/validate-scenario';
import { flattenIssues, formatIssues } from '#/engine/scenario/schema/format-issues';
import { flattenConditions } from '../puzzles/judge';
import { listSwitchSettings } from '../puzzles/list-tries';
import { judgeTry } from '../puzzles/live';
import type { LiveMove } from '../puzzles/live-moves';
import { loadSandboxModule } from '../puzzles/load-module';
import { findDeadline, getRoundResult, isWithinRound, loadRound, setSwitch } from '../puzzles/rounds';
import { getSandboxResult, type LoadedSandbox, listPromises, withstands } from '../puzzles/sandbox';
import type { Puzzle } from '../schema/puzzle';
import { type Safeguard, type SandboxPromise, sandboxSchema } from '../schema/sandbox';
import { validateLiveSystem } from './puzzle';
import { failed, failIfAny, failOnThrow, type VerificationResult } from './verification-result';

const play = ({ sandbox, module }: LoadedSandbox, moves: readonly LiveMove[]) =>
  getSandboxResult(sandbox, judgeTry(sandbox, module, moves));

function validatePromise({ text, keptIf, failures }: SandboxPromise): readonly string[] {
  const errors: string[] = [];
  if (flattenConditions([keptIf]).some((part) => 'move' in part || 'params' in part || 'disturbed' in part))
    errors.push(`Judge “${text}” by what happened, and not by the switches or the moves.`);
  if (failures.at(-1)?.when.length !== 0)
    errors.push(`End the failures of “${text}” with one that has no conditions.`);
  if (failures.every(({ unreached }) => unreached)) errors.push(`Some try must fail “${text}”.`);
  return errors;
}

/** A safeguard may cost its price even without a fault. Switching it off then keeps that promise. */
function validateHealthyRuns(loaded: LoadedSandbox): readonly string[] {
  const { guarantee, price } = loaded.sandbox;
  const results = listSwitchSettings(loaded.sandbox).map((setting) => play(loaded, setting));
  const errors: string[] = [];
  if (results[0]?.isBroken || results[0]?.promises.length === 0)
    errors.push(`The healthy run must keep “${guarantee.text}”.`);
  if (price && !results.some(({ promises: [, judged] }) => judged && !judged.failure))
    errors.push(`A run without faults must keep “${price.text}”, with some setting of the switches.`);
  return errors;
}

function validateRound(loaded: LoadedSandbox, safeguard: Safeguard): readonly string[] {
  const { id, label, attack } = safeguard;
  if (!attack.includes(`off ${id}`)) return [`Give “${label}” an attack with “off ${id}”.`];
  const loadedRound = loadRound(loaded, safeguard);
  if (!loadedRound)
    return [
      `The moves of the round of “${label}” must be on offer, and lie on its axis. Its start may differ from its attack in only one time or amount.`,
    ];
  const { round, system, module, start, handle } = loadedRound;
  const judge = (moves: readonly LiveMove[]) => getRoundResult(loadedRound, judgeTry(system, module, moves));
  const [off, on] = [judge(loadedRound.attack), judge(setSwitch(safeguard, loadedRound.attack, true))];
  const lateCount = start.filter(({ type }) => type === 'late').length;
  const cases = [...(round.misses ?? []), ...(round.breaks ?? []), ...round.cures];
  return [
    ...validateLiveSystem(system, module, [...(round.harm ?? []), ...cases.flatMap(({ when }) => when)]),
    (on.state !== 'protected' || on.promises.length === 0) &&
      `The attack on “${label}” must do harm only without it. Off: “${off.outcome.text}”. On: “${on.outcome.text}”.`,
    off.promises.every(({ failure }) => !failure) && `The harm without “${label}” must fail a promise.`,
    round.start &&
      judge(start).state !== 'harmless' &&
      `The round of “${label}” must start harmlessly, with it off.`,
    !isWithinRound(loadedRound, loadedRound.attack) &&
      `The start and the attack of “${label}” must turn off the same switches.`,
    round.deadline &&
      !system.timeline?.lanes[findDeadline(loadedRound)?.node ?? ''] &&
      `The deadline of “${label}” must pass in its attack, at a node that has a lane.`,
    // Each late message's head can be dragged.
    handle &&
      lateCount !== (handle.type === 'late' ? 1 : 0) &&
      `In the round of “${label}”, a late message must be the one handle.`,
  ].filter((error) => typeof error === 'string');
}

/**
 * @param input The default export of a lesson's `sandbox.ts`.
 * @param puzzles Those of the same lesson.
 */
export async function verifySandbox(input: unknown, puzzles: readonly Puzzle[]): Promise<VerificationResult> {
  const { data: sandbox, error } = sandboxSchema.safeParse(input);
  if (!sandbox) return failed(`${formatIssues({ issues: flattenIssues(error.issues) }).join('; ')}.`);
  const loaded = await loadSandboxModule(sandbox);
  return failOnThrow(() => {
    const { reasons, vacuous, switches, replays, attack } = sandbox;
    const promises = listPromises(sandbox);
    const cases = [...promises.flatMap(({ failures }) => failures), ...reasons, vacuous];
    const conditions = [
      ...promises.map(({ keptIf }) => keptIf),
      ...cases.flatMap((item) => item?.when ?? []),
    ];
    const errors = [
      ...validateLiveSystem(sandbox, loaded.module, conditions),
      ...promises.flatMap(validatePromise),
      ...validateHealthyRuns(loaded),
      ...switches.flatMap((safeguard) => validateRound(loaded, safeguard)),
      ...findDuplicates(
        'switches',
        switches.map(({ id }) => id),
      ),
    ];
    if (!puzzles.some(({ id, kind }) => id === replays && kind === 'live'))
      errors.push(`The lesson has no Live puzzle called ${replays}.`);
    if (!withstands(loaded, attack))
      errors.push('The attack must be on offer, and must not break the system.');
    return failIfAny(errors, `Withstands: ${attack.join(', ')}.`);
  });
}
