/** Verifies a brief without trying its whole tray. */

import { findDuplicates } from '#/engine/analysis/validate-scenario';
import { formatIssues } from '#/engine/scenario/schema/format-issues';
import { formatArrangement, getStartArrangement, listCards, parseArrangement } from '../briefs/arrangement';
import { getBriefDigest } from '../briefs/solve-brief';
import type { Solution } from '../puzzles/solution';
import { type Brief, puzzleSchema } from '../schema/puzzle';
import { RECORD, validateRulesLength } from './puzzle';
import { failed, failIfAny, type VerificationResult } from './verification-result';

function validateBrief(brief: Brief, holding: readonly string[]): string[] {
  const { flows, promises, system, looks, reasons } = brief;
  const ids = flows.flatMap(listCards).map(({ id }) => id);
  const start = formatArrangement(brief, getStartArrangement(brief));
  const errors = [...validateRulesLength(brief), ...findDuplicates('cards', ids)];
  if (!parseArrangement(brief, start))
    errors.push('Give `start` known cards, all required ones, and no more than `slots`.');
  if (holding.includes(start)) errors.push('The first design already holds. Start with a naive one.');
  if (holding.length === 0) errors.push('No design holds. Add a card or a slot.');
  if (flows.some((flow) => (flow.slots ?? 0) >= listCards(flow).length))
    errors.push('Every card fits in at once. Lower `slots`.');
  if (reasons.filter(({ rebuttal }) => !rebuttal).length !== 1)
    errors.push('Give each of the `reasons` a rebuttal, except for the right one.');
  for (const id of promises.flatMap(({ cases = [] }) => cases.flatMap(({ cards }) => cards)))
    if (!ids.includes(id)) errors.push(`A reason names the unknown card “${id}”.`);
  for (const item of Object.keys(system.items ?? {}))
    if (!looks[item]) errors.push(`Add “${item}” to \`looks\`.`);
  return errors;
}

/** @param solution Its entry in `solutions.json`, if it has one. */
export function verifyBrief(brief: Brief, solution: Solution | undefined): VerificationResult {
  const { error } = puzzleSchema.safeParse(brief);
  if (error) return failed(`${formatIssues(error).join('; ')}.`);
  if (solution?.digest !== getBriefDigest(brief))
    return failed(`The solution is missing or out of date. ${RECORD}`);
  return failIfAny(validateBrief(brief, solution.holding ?? []), `Solved by: ${solution.moves.join()}.`);
}
