/** What a verdict covers, and what it leaves out. */

import { formatCount, formatList } from '#/engine/text';
import type { Bound } from '../apply-move';
import { getOperand, isReservedValue } from '../compile-flow';
import { formatProperty, formatRetries, formatStep } from '../format-design';
import { isStep, MAX_EXECUTIONS, MAX_KEYS, type Program, type Step } from '../program';
import { listFacts } from '../promises';
import type { DesignReport } from '../search/check-design';
import type { FailureSite } from '../search/state-space';

const ASSUMPTIONS = [
  'Databases and queues lose nothing.',
  'Outside services decline nothing, and keep idempotency keys for ever.',
  'Queues deliver in any order.',
  'There are only these users, with one request each.',
  'A step that stays possible happens in the end.',
];

export const formatFailureLimit = (failures: number): string =>
  failures === 0 ? 'no failures' : `up to ${formatCount(failures, 'failure')}`;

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
      return `a queue keeps at most ${maxMessageCopies} copies of a message. Retries can queue more, and so can a flow that publishes in a loop`;
    case 'numbers':
      return `numbers stay between -${maxNumber} and ${maxNumber}`;
  }
}

export const listBounds = (program: Program, { bounds }: DesignReport): string[] =>
  bounds.map((bound) => `The search met a bound: ${formatBound(program, bound)}.`);

function listOwnerlessTimers({ users, flows }: Program): string[] {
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
function listUnwrittenTexts({ design, items, users, steps }: Program): string[] {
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

/** Says what a design that holds doesn't prevent. Empty if every user always gets an answer. */
function formatRemainingRisk({ finalAnswers }: DesignReport): string {
  const risks = [
    ...(finalAnswers.includes('error') ? ['an error'] : []),
    ...(finalAnswers.includes('nothing') ? ['no answer'] : []),
  ];
  return risks.length > 0 ? `A user can still be left with ${formatList(risks, 'or')}.` : '';
}

const isChange = (step: Step) => step.kind === 'statement' && !('read' in step.card);

/** Whether a card changes an item that all users share. */
export const changesSharedItem = ({ steps }: Program): boolean =>
  steps.some((step) => step.kind === 'statement' && isChange(step) && !step.item.per);

/** Lists the work whose loss or repetition no ending could show. */
function listInvisibleWork({ design, steps, flows }: Program): string[] {
  const leavesTrace = (step: Step) =>
    step.kind === 'call' ||
    (step.kind === 'statement' && isChange(step) && !design.items?.[step.item.name]?.ignored);
  if (!steps.some(leavesTrace))
    return ['No card changes a checked item or calls a service, so no problem can show.'];
  const isUsed = (queue: string) =>
    flows.some(
      ({ on, code }) =>
        on === queue && code.filter(isStep).some((step) => leavesTrace(step) || step.kind === 'publish'),
    );
  const queues = steps.flatMap((step) => (step.kind === 'publish' && !isUsed(step.part) ? step.part : []));
  return [...new Set(queues)].map(
    (queue) =>
      `The consumer of ${queue} does nothing, so a lost or repeated message can’t show. Add a card for what it does.`,
  );
}

/** An item that a card tests or deletes is a flag on purpose. */
function listUnstoredValues({ users, items, steps, flows }: Program): string[] {
  if (new Set(users.map(({ value = 1 }) => value)).size < 2) return [];
  const tested = flows.flatMap(({ code }) =>
    code.flatMap((each) => (each.kind === 'branch' ? each.card.if : [])),
  );
  const names = [...items.values()]
    .filter((item) => !item.per && !tested.includes(item.name))
    .filter((item) => {
      const changes = steps.filter(
        (step) => step.kind === 'statement' && step.item === item && isChange(step),
      );
      return (
        changes.length > 0 &&
        changes.every(({ card }) => 'write' in card && !card.only && card.value === undefined)
      );
    })
    .map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    `The users send different values, but no value is saved in ${formatList(names, 'or')}, which can hide a race. Save the user’s value.`,
  ];
}

/** A state counts calls, and forgets their order. That matters where two flows tell one service different things. */
function listUnorderedCalls({ steps }: Program): string[] {
  const calls = steps.filter((step) => step.kind === 'call').filter(({ card }) => !card.undoes);
  const racing = calls.filter(({ part, flow, card }) =>
    calls.some((other) => other.part === part && other.flow !== flow && other.card.call !== card.call),
  );
  if (racing.length === 0) return [];
  const names = [...new Set(racing.map(({ card }) => `“${card.call}”`))];
  return [
    `The order of the calls ${formatList(names)} is not checked. To check it, save their result in an item.`,
  ];
}

/** A card in an If may be idle because the fix works. */
function isConditional({ flows }: Program, step: Step): boolean {
  return flows.some(({ code }) => {
    const pc = code.indexOf(step);
    return pc >= 0 && code.slice(0, pc).some((each) => 'target' in each && each.target > pc);
  });
}

const formatIdleStep = (step: Step) => `This card never took effect: ${formatPlace(step)}.`;

/** Lists the reasons why a real problem may not show. Each takes the green away. */
export function listGaps(program: Program, report: DesignReport): string[] {
  const { without = [] } = program.design;
  return [
    ...(without.length > 0
      ? [`The design excludes these failures: ${formatList([...new Set(without)])}.`]
      : []),
    ...listInvisibleWork(program),
    ...listUnstoredValues(program),
    ...listUnorderedCalls(program),
    ...(changesSharedItem(program) && !program.tracksOrder
      ? ['With this many users, it isn’t checked who was told ok first.']
      : []),
    ...listUnwrittenTexts(program),
    ...listOwnerlessTimers(program),
    ...(report.loopingFlow
      ? [
          `“${report.loopingFlow}” keeps working although nothing has failed, so the search was kept short. Check what should stop it.`,
        ]
      : []),
    ...listBounds(program, report),
    ...report.ineffectiveSteps.filter((step) => !isConditional(program, step)).map(formatIdleStep),
  ];
}

/** Lists what narrows a verdict without casting doubt on it. */
export function listNotes(program: Program, report: DesignReport): string[] {
  const { design, items } = program;
  const ignored = [...items.keys()].filter((name) => design.items?.[name]?.ignored);
  return [
    ...(ignored.length > 0 ? [`You ignore the final value of ${formatList(ignored)}.`] : []),
    ...report.ineffectiveSteps.filter((step) => isConditional(program, step)).map(formatIdleStep),
    ...report.delayedProperties.map(
      (property) => `This may be true only after an expiry: ${formatProperty(property)}`,
    ),
  ];
}

/** What the users don't do, although most bugs need it. One edit adds it. */
export type Untried = 'a second user' | 'retries';

/** Whether a shared item is read and changed, or gets a value that varies. */
const mayRace = ({ items, steps }: Program): boolean =>
  [...items.values()].some((item) => {
    const uses = steps.filter((step) => step.kind === 'statement' && step.item === item && !item.per);
    return (
      uses.some(isChange) &&
      uses.some(({ card }) => 'read' in card || ('write' in card && typeof card.value === 'object'))
    );
  });

export function listUntried(program: Program): Untried[] {
  const { users } = program;
  return [
    ...(users.length === 1 && mayRace(program) ? (['a second user'] as const) : []),
    ...(users.length > 0 && users.every(({ retries }) => !retries) ? (['retries'] as const) : []),
  ];
}

/** Lists what else these users can't show, as noun phrases. */
export function listUnchecked(program: Program): string[] {
  const { users, items } = program;
  const isShared = changesSharedItem(program);
  const retries = new Set(users.map((user) => user.retries));
  return [
    users.length === 1 && isShared && !mayRace(program) && 'a second user',
    users.length > 0 && items.size > 0 && !isShared && 'users who share an item',
    retries.has('same key') && !retries.has('new key') && 'a retry with a new key',
    retries.has('new key') &&
      [...items.values()].some(({ per }) => per === 'key') &&
      'the values in the rows of earlier keys',
  ].filter((text) => text !== false);
}

/** Lists what was tried, for whom, and what it assumes. */
export function listCoverage(program: Program, report: DesignReport): string[] {
  return [
    formatReach(report),
    `Kinds of failure: ${formatList([...program.failureKinds]) || 'none'}.`,
    ...program.users.map((user) => `${user.name} sends “${user.asks}”, and ${formatRetries(user)}.`),
    formatRemainingRisk(report),
    ...ASSUMPTIONS,
  ].filter(Boolean);
}
