/**
 * Grades `linearization-points` questions. A response is the index of the operation that takes effect next, or
 * `NO_ORDER`. If no order works, every step that is legal so far is accepted, because trying is how you find out.
 */

import { formatValue } from '#/engine/text';
import type { QuestionOf } from '../schema/quiz';
import { createSkillGrader, type SkillStep } from './skill-grader';

type PointsQuestion = QuestionOf<'linearization-points'>;
type Subject = PointsQuestion['subject'];
type Operation = Subject['operations'][number];
type Order = readonly Operation[];

export const NO_ORDER = { id: 'none', text: 'No order works' } as const;

/** Returns a name such as "Bob’s read of 2". */
export const nameOperation = ({ process, type, value }: Operation): string =>
  `${process}’s ${type} of ${formatValue(value)}`;

const toOrder = ({ operations }: Subject, accepted: readonly string[]): Order =>
  accepted.flatMap((id) => operations[Number(id)] ?? []);

const listRemaining = ({ operations }: Subject, order: Order): Order =>
  operations.filter((op) => !order.includes(op));

/** In a legal order, the last operation has written or read the current value. */
const getValue = ({ initial }: Subject, order: Order) => (order.at(-1) ?? { value: initial }).value;

/** Says which rule `next` would break, or returns null. */
function findViolation(subject: Subject, order: Order, next: Operation): string | null {
  const earlier = listRemaining(subject, order).find(({ end }) => end < next.start);
  if (earlier)
    return `${nameOperation(earlier)} ends before ${nameOperation(next)} starts, so it must take effect earlier.`;
  const value = getValue(subject, order);
  return next.type === 'read' && next.value !== value
    ? `${next.process} read ${formatValue(next.value)}, but at this point the copy holds ${formatValue(value)}.`
    : null;
}

/** Extends a legal order to all operations, or returns null if that is impossible. */
export function completeOrder(subject: Subject, order: Order = []): Order | null {
  const remaining = listRemaining(subject, order);
  if (remaining.length === 0) return order;
  for (const next of remaining) {
    const completed = findViolation(subject, order, next) ? null : completeOrder(subject, [...order, next]);
    if (completed) return completed;
  }
  return null;
}

/** No value is written twice, so a write that comes too early either buries a needed value or is buried itself. */
function explainEarlyWrite(subject: Subject, order: Order, write: Operation): string {
  const waiting = listRemaining(subject, order).find(({ value }) => value === getValue(subject, order));
  return waiting
    ? `${nameOperation(waiting)} has no point yet, and after this write the copy never holds ${formatValue(waiting.value)} again.`
    : `Another write would then have to replace the ${formatValue(write.value)} before the last read that returns it.`;
}

function getStep({ subject }: PointsQuestion, accepted: readonly string[]): SkillStep | null {
  const order = toOrder(subject, accepted);
  const remaining = listRemaining(subject, order);
  if (remaining.length === 0 || accepted.includes(NO_ORDER.id)) return null;
  const isSolvable = completeOrder(subject, order) !== null;
  const options = remaining.map((next) => {
    const isDeadEnd = isSolvable && !completeOrder(subject, [...order, next]);
    const objection =
      findViolation(subject, order, next) ?? (isDeadEnd ? explainEarlyWrite(subject, order, next) : null);
    return {
      id: String(subject.operations.indexOf(next)),
      text: nameOperation(next),
      isCorrect: objection === null,
      because:
        objection ??
        `${nameOperation(next)} takes effect. The copy ${next.type === 'write' ? 'now' : 'still'} holds ${formatValue(next.value)}.`,
    };
  });
  const because = isSolvable
    ? 'There is an order that works. Bars that overlap can take effect in either order.'
    : 'No order explains every read, so this history isn’t linearizable.';
  return {
    text: `Which operation takes effect ${order.length === 0 ? 'first' : 'next'}?`,
    options: [...options, { ...NO_ORDER, isCorrect: !isSolvable, because }],
  };
}

export const linearizationPointsGrader = createSkillGrader(getStep, ({ subject }) => {
  const order = completeOrder(subject);
  return [order ? `An order that works: ${order.map(nameOperation).join(', ')}.` : `${NO_ORDER.text}.`];
});

/**
 * Returns the time of each operation's point, or null if it has none yet. A point leaves room for every operation
 * that may follow it, so that it never has to move.
 */
export function placePoints(subject: Subject, accepted: readonly string[]): readonly (number | null)[] {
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
