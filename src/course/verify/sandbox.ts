/** Verifies a sandbox without a sweep: its schema, its names, its attacks and the solutions of its goals. */

import { findDuplicates } from '#/engine/analysis/validate-scenario';
import { flattenIssues, formatIssues } from '#/engine/scenario/schema/format-issues';
import { judgeTry, parseTry } from '../puzzles/live';
import { type LiveMove, removeMoves } from '../puzzles/live-moves';
import { loadSandboxModule } from '../puzzles/load-module';
import { getSandboxResult, type LoadedSandbox, withstands } from '../puzzles/sandbox';
import type { Puzzle } from '../schema/puzzle';
import { type FixSwitch, SANDBOX_STATUSES, sandboxSchema } from '../schema/sandbox';
import { validateLiveSystem } from './puzzle';
import { failed, failIfAny, failOnThrow, type VerificationResult } from './verification-result';

/** Switches aside. */
const MAX_GOAL_MOVES = 3;

function validateSwitch(
  { sandbox, module }: LoadedSandbox,
  { id, label, attack, isAboutPrice }: FixSwitch,
): readonly string[] {
  const moves = parseTry(sandbox, module, attack) ?? [];
  const withFix = removeMoves(moves, [{ type: 'off', id }]);
  if (withFix.length === moves.length) return [`Give “${label}” an attack of valid moves, with “off ${id}”.`];
  const getOutcome = (tried: readonly LiveMove[]) =>
    getSandboxResult(sandbox, judgeTry(sandbox, module, tried)).outcome;
  const [off, on] = [getOutcome(moves), getOutcome(withFix)];
  const holdsWithFix = on.status === 'ok' || on.status === 'degraded';
  const failsWithoutFix = isAboutPrice
    ? off.status === 'degraded' && off.text !== on.text
    : off.status === 'violated';
  if (holdsWithFix && failsWithoutFix) return [];
  return [
    `The attack on “${label}” must get through only without it. Off: ${off.status}, “${off.text}”. On: ${on.status}, “${on.text}”.`,
  ];
}

function validateVerdicts(loaded: LoadedSandbox): readonly string[] {
  const { outcomes, switches } = loaded.sandbox;
  const ranks = outcomes.map(({ status }) => SANDBOX_STATUSES.indexOf(status));
  const isSorted = ranks.every((rank, i) => rank >= (ranks[i - 1] ?? 0));
  return [
    ...(isSorted ? [] : [`List the outcomes in this order: ${SANDBOX_STATUSES.join(', ')}.`]),
    ...switches.flatMap((fix) => validateSwitch(loaded, fix)),
  ];
}

function validateGoals({ sandbox, module }: LoadedSandbox): readonly string[] {
  return sandbox.goals.flatMap(({ text, when, solution }) => {
    const moves = parseTry(sandbox, module, solution);
    if (!moves) return `The solution of “${text}” has a move that isn’t on offer.`;
    if (!judgeTry(sandbox, module, moves).meets(when)) return `The solution of “${text}” misses it.`;
    const switchedOff = moves.filter(({ type }) => type === 'off');
    if (moves.length - switchedOff.length > MAX_GOAL_MOVES)
      return `“${text}” takes more than ${MAX_GOAL_MOVES} moves. Choose a simpler goal.`;
    const isFree = [switchedOff, [...switchedOff, ...(parseTry(sandbox, module, sandbox.attack) ?? [])]].some(
      (easy) => judgeTry(sandbox, module, easy).meets(when),
    );
    return isFree ? `“${text}” takes nothing but a switch. Choose a goal that needs a new attack.` : [];
  });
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
    const { outcomes, reasons, goals, replays, attack } = sandbox;
    const conditions = [...outcomes, ...reasons, ...goals].flatMap(({ when }) => when);
    const errors = [...validateLiveSystem(sandbox, loaded.module, conditions), ...validateGoals(loaded)];
    const openingGoals = puzzles.flatMap((puzzle) => (puzzle.kind === 'live' && puzzle.harderGoal) || []);
    errors.push(
      ...findDuplicates(
        'goals',
        [...openingGoals, ...goals].map(({ id }) => id),
      ),
    );
    errors.push(...validateVerdicts(loaded));
    if (!puzzles.some(({ id, kind }) => id === replays && kind === 'live'))
      errors.push(`The lesson has no Live puzzle called ${replays}.`);
    if (!withstands(loaded, attack))
      errors.push('The attack must be on offer, and neither break the system nor reach a goal.');
    return failIfAny(errors, `Withstands: ${attack.join(', ')}.`);
  });
}
