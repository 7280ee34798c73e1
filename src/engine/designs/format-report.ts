/** The wording of a verdict, with what it covers and what it leaves out. */

import { formatCount, formatList } from '#/engine/text';
import type { Bound } from './apply-move';
import { getOperand, isReservedValue } from './compile-flow';
import { formatProperty, formatStep } from './format-design';
import { MAX_EXECUTIONS, MAX_KEYS, type Program } from './program';
import { listFacts } from './promises';
import type { DesignReport } from './search/check-design';
import type { FailureSite } from './search/state-space';

export const ASSUMPTIONS = [
  'Databases and queues lose nothing.',
  'Outside services decline nothing, and keep idempotency keys for ever.',
  'Queues deliver in any order.',
  'There are only these users, with one request each.',
  'A step that stays possible happens in the end.',
];

export const formatFailureLimit = (failures: number): string =>
  failures === 0 ? 'no failures' : `up to ${formatCount(failures, 'failure')}`;

export function formatHeadline({ users }: Program, report: DesignReport): string {
  const { verdict, attack, maxFailures, searchedFailures } = report;
  if (attack)
    return attack.failures === 0
      ? 'It breaks without any failure.'
      : `It breaks with ${formatCount(attack.failures, 'failure')}.`;
  const who = users.length > 0 ? `${formatCount(users.length, 'user')} and ` : '';
  if (verdict === 'holds') return `It holds for ${who}${formatFailureLimit(maxFailures)}.`;
  if (searchedFailures < 0)
    return 'It is too large to search, even without failures. Try fewer users or cards.';
  return `It is too large to search with ${formatCount(searchedFailures + 1, 'failure')}. No run with ${formatFailureLimit(searchedFailures)} breaks it. Try fewer users or cards.`;
}

/** Says which runs were all searched, and which were only sampled. */
export function formatReach({ searchedFailures, maxFailures, sampleCount }: DesignReport): string {
  const searched =
    searchedFailures < 0
      ? 'There were too many orders of events to try them all.'
      : `Every order of events was tried with ${formatFailureLimit(searchedFailures)}.`;
  if (sampleCount === 0) return searched;
  const rest =
    searchedFailures + 1 === maxFailures
      ? formatCount(maxFailures, 'failure')
      : formatFailureLimit(maxFailures);
  return `${searched} With ${rest}, only a sample of ${formatCount(sampleCount, 'random run')} was tried.`;
}

export function formatPlace(place: FailureSite['place']): string {
  if (typeof place === 'string') return `all flows of ${place}`;
  if ('store' in place) return `${place.name} in ${place.store}`;
  return `“${place.flow}”, card ${place.cardNumber} (${formatStep(place)})`;
}

function formatBound({ maxMessageCopies, maxNumber }: Program, bound: Bound): string {
  switch (bound) {
    case 'keys':
      return `a user gives up after ${MAX_KEYS} keys`;
    case 'executions':
      return `a flow runs at most ${MAX_EXECUTIONS} times at once for one user`;
    case 'copies':
      return `a queue keeps at most ${maxMessageCopies} copies of a message. Check whether a flow publishes for ever`;
    case 'numbers':
      return `numbers stay between -${maxNumber} and ${maxNumber}`;
  }
}

export const listBounds = (program: Program, { bounds }: DesignReport): string[] =>
  bounds.map((bound) => `The search met a bound: ${formatBound(program, bound)}.`);

export function listOwnerlessTimers({ users, flows }: Program): string[] {
  if (users.length < 2) return [];
  return flows
    .filter(
      ({ on, needsSubject, code }) =>
        on === 'timer' && !needsSubject && code.some(({ kind }) => kind === 'call' || kind === 'publish'),
    )
    .map(
      ({ name }) =>
        `All users share the items of the timer “${name}”, so it runs for no user in particular. If each user has their own row, make the item per user.`,
    );
}

/** A misspelt text would make a promise that nothing can break. */
export function listUnwrittenTexts({ design, items, users, steps }: Program): string[] {
  const written = new Set<unknown>([
    ...[...items.values()].map(({ start }) => start),
    ...users.map(({ value }) => value),
    ...steps.map(({ card }) => getOperand(card)),
  ]);
  // A fix may well remove the text of a forbidden ending.
  const facts = design.promises.filter((promise) => !('forbid' in promise)).flatMap(listFacts);
  return [...new Set(facts.map((fact) => 'item' in fact && (fact.is ?? fact.isNot)))]
    .filter((text) => typeof text === 'string' && !isReservedValue(text) && !written.has(text))
    .map((text) => `A promise speaks of the value “${text}”, which nothing saves.`);
}

/** Lists the reasons to doubt a pass. In your own design, each takes the green away. */
export function listDoubts(program: Program, report: DesignReport): string[] {
  const { without = [] } = program.design;
  return [
    ...(without.length > 0
      ? [`The design excludes these failures: ${formatList([...new Set(without)])}.`]
      : []),
    ...listUnwrittenTexts(program),
    ...listOwnerlessTimers(program),
    ...listBounds(program, report),
    ...report.ineffectiveSteps.map((step) => `This card never took effect: ${formatPlace(step)}.`),
  ];
}

/** Lists the sentences that must be read with the headline, because they narrow it. */
export function listCaveats(program: Program, report: DesignReport): string[] {
  return [
    ...(program.design.promises.length === 0 ? ['The design states no promise of its own.'] : []),
    ...listDoubts(program, report),
    ...report.delayedProperties.map(
      (property) => `This may be true only after an expiry: ${formatProperty(property)}`,
    ),
  ];
}

/** Says what a design that holds doesn't prevent. Empty if every user always gets an answer. */
export function formatRemainingRisk({ finalAnswers }: DesignReport): string {
  const risks = [
    ...(finalAnswers.includes('error') ? ['an error'] : []),
    ...(finalAnswers.includes('nothing') ? ['no answer'] : []),
  ];
  return risks.length > 0 ? `A user can still be left with ${formatList(risks, 'or')}.` : '';
}
