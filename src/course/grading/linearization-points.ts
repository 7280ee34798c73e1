/**
 * Order the operations, or blame a read. A response is the index of an operation, or `NO_ORDER`. If no order works,
 * every step that is legal so far is accepted, because trying is how you find out.
 */

import { formatList, formatValue } from '#/engine/text';
import {
  completeOrder,
  describePrecedence,
  findConflict,
  fitsCopy,
  formatOrder,
  getValue,
  listRemaining,
  mustPrecede,
  nameOperation,
  type Operation,
  type Order,
  type OrderModel,
  type RegisterHistory,
} from './operation-order';
import type { Skill, SkillAnswer, SkillStep, Solution } from './skill-step';

export interface OrderCase {
  readonly kind: 'linearization-points';
  /** On a single key. */
  readonly subject: RegisterHistory;
  /** By default, linearizable. */
  readonly model?: OrderModel;
}

export const NO_ORDER = { id: 'none', text: 'No order works' } as const;

const WORDINGS = {
  linearizable: {
    adjective: 'linearizable',
    tooEarly: 'Did you ignore real time?',
    freedom: 'Bars that overlap can take effect in either order.',
  },
  sequential: {
    adjective: 'sequentially consistent',
    tooEarly: 'Did you change a client’s own order?',
    freedom: 'Real time doesn’t matter between different clients.',
  },
} as const;

/** Returns the operations that the learner has put in order. `NO_ORDER` takes them back. */
export const toOrder = ({ operations }: RegisterHistory, accepted: readonly string[]): Order =>
  accepted.includes(NO_ORDER.id) ? [] : accepted.flatMap((id) => operations[Number(id)] ?? []);

/** No value is written twice, so a write that comes too early either buries a needed value or is buried itself. */
function explainEarlyWrite(subject: RegisterHistory, order: Order, write: Operation): string {
  const waiting = listRemaining(subject, order).find(({ value }) => value === getValue(subject, order));
  return waiting
    ? `${nameOperation(waiting)} is still to come, and after this write the copy never holds ${formatValue(waiting.value)} again.`
    : `Another write would then have to replace the ${formatValue(write.value)} before the last read that returns it.`;
}

/** Says why `next` can't follow `order`, or returns null. */
function findObjection(
  subject: RegisterHistory,
  model: OrderModel,
  order: Order,
  next: Operation,
): Pick<SkillAnswer, 'mistake' | 'because'> | null {
  const remaining = listRemaining(subject, order);
  const earlier = remaining.find((op) => mustPrecede(model, op, next));
  if (earlier)
    return {
      mistake: WORDINGS[model].tooEarly,
      because: `${describePrecedence(model, earlier, next)}, so they must take effect in that order.`,
    };
  const isSolvable = completeOrder(subject, model, order) !== null;
  const startsFirst = remaining.every(({ start }) => next.start <= start);
  const mistake = isSolvable && startsFirst ? 'Did you take the bar that starts first?' : undefined;
  if (!fitsCopy(subject, order, next))
    return {
      mistake,
      because: `${next.process} read ${formatValue(next.value)}, but at this point the copy holds ${formatValue(getValue(subject, order))}.`,
    };
  const isDeadEnd = isSolvable && !completeOrder(subject, model, [...order, next]);
  return isDeadEnd ? { mistake, because: explainEarlyWrite(subject, order, next) } : null;
}

/** Grades each read of a history that has no order. It is to blame if an order works without it. */
function gradeReads(subject: RegisterHistory, model: OrderModel): readonly SkillAnswer[] {
  return subject.operations.flatMap((read, index) => {
    if (read.type !== 'read') return [];
    const isCorrect =
      completeOrder({ ...subject, operations: listRemaining(subject, [read]) }, model) !== null;
    const text = nameOperation(read);
    const result = isCorrect
      ? 'an order works.'
      : 'there is still no order. Look for a value that had already been replaced.';
    return { id: String(index), text, isCorrect, because: `Without ${text}, ${result}` };
  });
}

/** Keeps "No order works" from being a free guess. Returns null if every read is to blame, or no single one. */
export function getBlameStep(subject: RegisterHistory, model: OrderModel): SkillStep | null {
  const options = gradeReads(subject, model);
  const hasChoice = new Set(options.map(({ isCorrect }) => isCorrect)).size > 1;
  return hasChoice ? { text: 'Choose a read without which an order would work.', options } : null;
}

function getStep(
  { subject, model = 'linearizable' }: OrderCase,
  accepted: readonly string[],
): SkillStep | null {
  if (accepted.includes(NO_ORDER.id))
    return accepted.at(-1) === NO_ORDER.id ? getBlameStep(subject, model) : null;
  const order = toOrder(subject, accepted);
  const remaining = listRemaining(subject, order);
  if (remaining.length === 0) return null;
  const options = remaining.map((next) => {
    const objection = findObjection(subject, model, order, next);
    return {
      id: String(subject.operations.indexOf(next)),
      text: nameOperation(next),
      isCorrect: objection === null,
      because: `${nameOperation(next)} takes effect. The copy ${next.type === 'write' ? 'now' : 'still'} holds ${formatValue(next.value)}.`,
      ...objection,
    };
  });
  const isSolvable = completeOrder(subject, model, order) !== null;
  const because = isSolvable
    ? `There is an order that works. ${WORDINGS[model].freedom}`
    : 'No order explains every read.';
  return {
    text: `Choose the bar that takes effect ${order.length === 0 ? 'first' : 'next'}.`,
    options: [...options, { ...NO_ORDER, isCorrect: !isSolvable, because }],
  };
}

function getSolution({ subject, model = 'linearizable' }: OrderCase): Solution {
  const order = completeOrder(subject, model);
  const headline = `This history ${order ? 'is' : 'isn’t'} ${WORDINGS[model].adjective}`;
  if (order)
    return {
      headline,
      proofs: [{ text: 'In this order, every read returns what one copy would hold.' }],
      key: [`An order that works: ${formatOrder(order)}.`],
    };
  const conflict = findConflict(subject, model);
  const culprits = gradeReads(subject, model).flatMap(({ isCorrect, text }) => (isCorrect ? text : []));
  const key = [`${NO_ORDER.text}.`];
  if (conflict) key.push(conflict.text);
  if (culprits.length > 0) key.push(`An order works without ${formatList(culprits, 'or')}.`);
  return { headline, proofs: conflict ? [conflict] : [], key };
}

export const linearizationPoints: Skill<OrderCase> = { getStep, getSolution };

/**
 * Returns the time of each operation's point, or null if it has none yet. A point leaves room for every operation
 * that may follow it, so that it never has to move.
 */
export function placePoints(
  subject: RegisterHistory,
  accepted: readonly string[],
): readonly (number | null)[] {
  const order = toOrder(subject, accepted);
  const times: number[] = [];
  for (const [i, operation] of order.entries()) {
    const remaining = listRemaining(subject, order.slice(0, i));
    const earliest = Math.max(operation.start, ...times);
    const latest = Math.min(...remaining.map(({ end }) => end));
    const candidates = remaining.filter(({ start }) => start < latest);
    times.push(earliest + (latest - earliest) / (candidates.length + 1));
  }
  return subject.operations.map((operation) => times[order.indexOf(operation)] ?? null);
}
