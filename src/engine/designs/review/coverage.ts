/** What a verdict covers, and what it leaves out. */

import { formatList } from '#/engine/text';
import { formatProperty, formatRetries } from '../format-design';
import {
  ASSUMPTIONS,
  formatPlace,
  formatReach,
  formatRemainingRisk,
  listBounds,
  listOwnerlessTimers,
  listUnwrittenTexts,
} from '../format-report';
import { isStep, type Program, type Step } from '../program';
import type { DesignReport } from '../search/check-design';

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
  const { users, items, tracksOrder } = program;
  const isShared = changesSharedItem(program);
  const retries = new Set(users.map((user) => user.retries));
  return [
    users.length === 1 && isShared && !mayRace(program) && 'a second user',
    users.length > 0 && items.size > 0 && !isShared && 'users who share an item',
    users.length > 1 && isShared && !tracksOrder && 'who was told ok first',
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
