/** Verifies a sandbox without a sweep: its schema, its names, its promises, its attacks and its harder goal. */

import { findDuplicates } from '#/engine/analysis/validate-scenario';
import { flattenIssues, formatIssues } from '#/engine/scenario/schema/format-issues';
import { getHarderGoal } from '../puzzles/harder-goal';
import { flattenConditions } from '../puzzles/judge';
import { listSwitchSettings } from '../puzzles/list-tries';
import { judgeTry, parseTry } from '../puzzles/live';
import { type LiveMove, removeMoves } from '../puzzles/live-moves';
import { loadSandboxModule } from '../puzzles/load-module';
import { getRoundResult, isWithinRound, loadRound, setSwitch } from '../puzzles/rounds';
import { getSandboxResult, type LoadedSandbox, listPromises, withstands } from '../puzzles/sandbox';
import type { Puzzle } from '../schema/puzzle';
import { type Safeguard, type SandboxPromise, sandboxSchema } from '../schema/sandbox';
import { validateLiveSystem } from './puzzle';
import { failed, failIfAny, failOnThrow, type VerificationResult } from './verification-result';

/** Switches aside. */
const MAX_GOAL_MOVES = 3;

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

/** A fix may cost its price even without a fault. Switching it off then keeps that promise. */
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

function validateSwitch(
  loaded: LoadedSandbox,
  { id, label, attack, isAboutPrice }: Safeguard,
): readonly string[] {
  const moves = parseTry(loaded.sandbox, loaded.module, attack) ?? [];
  const withFix = removeMoves(moves, [{ type: 'off', id }]);
  if (withFix.length === moves.length) return [`Give “${label}” an attack of valid moves, with “off ${id}”.`];
  const [off, on] = [play(loaded, moves), play(loaded, withFix)];
  const holdsWithFix = !on.isBroken && on.promises.length > 0;
  const [, price] = off.promises;
  const failsWithoutFix = isAboutPrice
    ? !off.isBroken && price?.failure && price.text !== on.promises[1]?.text
    : off.isBroken;
  if (holdsWithFix && failsWithoutFix) return [];
  return [
    `The attack on “${label}” must get through only without it. Off: “${off.outcome.text}”. On: “${on.outcome.text}”.`,
  ];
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
    // Each late message's head can be dragged.
    handle &&
      lateCount !== (handle.type === 'late' ? 1 : 0) &&
      `In the round of “${label}”, a late message must be the one handle.`,
  ].filter((error) => typeof error === 'string');
}

function validateGoal(loaded: LoadedSandbox): readonly string[] {
  const { sandbox, module } = loaded;
  if (!sandbox.harderGoal) return [];
  const { text, solution } = sandbox.harderGoal;
  const moves = parseTry(sandbox, module, solution);
  if (!moves) return [`The solution of “${text}” has a move that isn’t on offer.`];
  if (!play(loaded, moves).isWon) return [`The solution of “${text}” misses it.`];
  const isFault = ({ type }: LiveMove) => type !== 'off';
  if (moves.filter(isFault).length > MAX_GOAL_MOVES)
    return [`“${text}” takes more than ${MAX_GOAL_MOVES} moves. Choose a simpler goal.`];
  const shownAttacks = [[], sandbox.attack, ...sandbox.switches.map(({ attack }) => attack)];
  const isGivenAway = shownAttacks.some((ids) => {
    const faults = (parseTry(sandbox, module, ids) ?? []).filter(isFault);
    return listSwitchSettings(sandbox).some((setting) => play(loaded, [...faults, ...setting]).isWon);
  });
  return isGivenAway
    ? [
        `“${text}” takes only switches and an attack that the page shows. Choose a goal that needs a new attack.`,
      ]
    : [];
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
    const { reasons, vacuous, harderGoal, switches, replays, attack } = sandbox;
    const promises = listPromises(sandbox);
    const cases = [...promises.flatMap(({ failures }) => failures), ...reasons, vacuous, harderGoal];
    const conditions = [
      ...promises.map(({ keptIf }) => keptIf),
      ...cases.flatMap((item) => item?.when ?? []),
    ];
    const goals = [...puzzles.map(getHarderGoal), harderGoal];
    const errors = [
      ...validateLiveSystem(sandbox, loaded.module, conditions),
      ...promises.flatMap(validatePromise),
      ...validateHealthyRuns(loaded),
      ...switches.flatMap((fix) => (fix.round ? validateRound : validateSwitch)(loaded, fix)),
      ...validateGoal(loaded),
      ...findDuplicates(
        'goals',
        goals.flatMap((goal) => goal?.id ?? []),
      ),
    ];
    if (!puzzles.some(({ id, kind }) => id === replays && kind === 'live'))
      errors.push(`The lesson has no Live puzzle called ${replays}.`);
    if (!withstands(loaded, attack))
      errors.push('The attack must be on offer, and neither break the system nor reach a goal.');
    return failIfAny(errors, `Withstands: ${attack.join(', ')}.`);
  });
}
