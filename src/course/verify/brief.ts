/** Verifies a brief without trying its whole tray. */

import { findDuplicates } from '#/engine/analysis/validate-scenario';
import type { Card } from '#/engine/cards/schema';
import { formatIssues } from '#/engine/scenario/schema/format-issues';
import {
  formatArrangement,
  getStartArrangement,
  listCards,
  parseArrangement,
} from '../cards/briefs/arrangement';
import { getBriefDigest } from '../cards/briefs/solve-brief';
import type { Solution } from '../puzzles/solution';
import { type Brief, type BriefFlow, puzzleSchema, type StepWords } from '../schema/puzzle';
import { RECORD, validateRulesLength } from './puzzle';
import { failed, failIfAny, type VerificationResult } from './verification-result';

/** Lists the fields that each of a card's steps needs, in the order in which the steps run. */
function listNeededWords(brief: Brief, card: Card): (keyof StepWords)[][] {
  const listInner = (cards: readonly Card[]) => cards.flatMap((inner) => listNeededWords(brief, inner));
  if ('if' in card) return listInner([...card.then, ...(card.else ?? [])]);
  if ('transaction' in card) return [...listInner(card.transaction), ['action']];
  if (Object.keys(card).every((key) => key === 'stop')) return [];
  if ('read' in card) {
    const canBeMissing = brief.system.items?.[card.read]?.start === undefined;
    return [canBeMissing ? ['action', 'found', 'otherwise'] : ['action', 'found']];
  }
  const canDoNothing = ['only', 'delete', 'key', 'undoes'].some((key) => key in card);
  return [canDoNothing ? ['action', 'otherwise'] : ['action']];
}

function validateWords(brief: Brief, flow: BriefFlow): string[] {
  const errors = flow.cards.flatMap(({ id, steps, words = [] }) => {
    const needed = steps.flatMap((step) => listNeededWords(brief, step));
    if (
      words.length === needed.length &&
      needed.every((fields, i) => fields.every((field) => words[i]?.[field]))
    )
      return [];
    return `Give the card “${id}” these \`words\`: ${needed.map((fields) => `{ ${fields.join(', ')} }`).join(', ')}.`;
  });
  const isRetried = brief.system.users?.some(({ asks, retries }) => asks === flow.name && retries);
  if (!flow.words || (isRetried && !flow.words.retry))
    errors.push(`Give the flow “${flow.name}” \`words\`, with a \`retry\` if its user retries.`);
  return errors;
}

function validateBrief(brief: Brief, holding: readonly string[]): string[] {
  const { flows, promises, system, looks, reasons } = brief;
  const ids = flows.flatMap(listCards).map(({ id }) => id);
  const start = formatArrangement(brief, getStartArrangement(brief));
  const errors = [
    ...validateRulesLength(brief),
    ...findDuplicates('cards', ids),
    ...flows.flatMap((flow) => validateWords(brief, flow)),
  ];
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
