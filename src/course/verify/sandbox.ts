/** Verifies a sandbox without a sweep: its schema, its names, its attack and the solutions of its goals. */

import { flattenIssues, formatIssues } from '#/engine/scenario/schema/format-issues';
import { judgeTry, parseTry } from '../puzzles/live';
import { loadSandboxModule } from '../puzzles/load-module';
import { type LoadedSandbox, withstands } from '../puzzles/sandbox';
import type { Puzzle } from '../schema/puzzle';
import { sandboxSchema } from '../schema/sandbox';
import { validateLiveSystem } from './puzzle';
import { failed, failIfAny, failOnThrow, type VerificationResult } from './verification-result';

function validateGoals({ sandbox, module }: LoadedSandbox): readonly string[] {
  return sandbox.goals.flatMap(({ text, when, solution }) => {
    const moves = parseTry(sandbox, module, solution);
    if (!moves) return `The solution of “${text}” has a move that isn’t on offer.`;
    if (!judgeTry(sandbox, module, moves).meets(when)) return `The solution of “${text}” misses it.`;
    const switchedOff = moves.filter(({ type }) => type === 'off');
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
    if (!puzzles.some(({ id, kind }) => id === replays && kind === 'live'))
      errors.push(`The lesson has no Live puzzle called ${replays}.`);
    if (!withstands(loaded, attack))
      errors.push('The attack must be on offer, and neither break the system nor reach a goal.');
    return failIfAny(errors, `Withstands: ${attack.join(', ')}.`);
  });
}
