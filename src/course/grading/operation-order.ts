/**
 * Orders the reads and writes of a small history on one copy. Unlike the checkers, it can go on from a learner's
 * first steps, and its reasons cite no times. No value may be written twice to a key.
 */

import { formatValue } from '#/engine/text';
import type { QuestionOf } from '../schema/quiz';
import type { Proof } from './skill-step';

export type Operation = QuestionOf<'linearization-points'>['subject']['operations'][number] & {
  readonly key?: string | undefined;
};
export type Order = readonly Operation[];

export interface RegisterHistory {
  readonly initial: Operation['value'];
  readonly operations: Order;
}

/** The models that ask for one order of all operations. */
export type OrderModel = 'linearizable' | 'sequential';

const formatOperand = ({ key, value }: Operation) => (key ? `${key}=` : '') + formatValue(value);

/** Returns a label such as "reads 2". */
export const labelOperation = (op: Operation): string => `${op.type}s ${formatOperand(op)}`;

/** Returns a name such as "Bob’s read of 2". */
export const nameOperation = (op: Operation): string => `${op.process}’s ${op.type} of ${formatOperand(op)}`;

export const formatOrder = (order: Order): string =>
  order.map((op) => `${op.process} ${labelOperation(op)}`).join(', ');

export const mustPrecede = (model: OrderModel, a: Operation, b: Operation): boolean =>
  a.end < b.start && (model === 'linearizable' || a.process === b.process);

/** Returns a clause that says why `a` must precede `b`. */
export const describePrecedence = (model: OrderModel, a: Operation, b: Operation): string =>
  model === 'linearizable'
    ? `${nameOperation(a)} ends before ${nameOperation(b)} starts`
    : `${a.process} ${labelOperation(a)} and then ${labelOperation(b)}`;

export const listRemaining = ({ operations }: RegisterHistory, order: Order): Order =>
  operations.filter((op) => !order.includes(op));

/** Returns what one copy holds after these operations. */
export const getValue = ({ initial }: RegisterHistory, order: Order, key?: string): Operation['value'] =>
  order.findLast((op) => op.type === 'write' && op.key === key)?.value ?? initial;

/** Returns false for a read that one copy would answer differently after `order`. */
export const fitsCopy = (history: RegisterHistory, order: Order, next: Operation): boolean =>
  next.type === 'write' || next.value === getValue(history, order, next.key);

/** Extends a legal order to all operations, or returns null if that is impossible. */
export function completeOrder(history: RegisterHistory, model: OrderModel, order: Order = []): Order | null {
  const remaining = listRemaining(history, order);
  if (remaining.length === 0) return order;
  for (const next of remaining) {
    if (!fitsCopy(history, order, next) || remaining.some((op) => mustPrecede(model, op, next))) continue;
    const completed = completeOrder(history, model, [...order, next]);
    if (completed) return completed;
  }
  return null;
}

/** Returns true if sorting the bars by one of their edges explains every read. */
export const worksByEdge = (history: RegisterHistory, edge: 'start' | 'end'): boolean =>
  history.operations
    .toSorted((a, b) => a[edge] - b[edge])
    .every((op, i, order) => fitsCopy(history, order.slice(0, i), op));

/**
 * Finds two values of one key that each have to come before the other. Returns null if there are none, which
 * doesn't prove that an order works.
 */
export function findConflict({ initial, operations }: RegisterHistory, model: OrderModel): Proof | null {
  const blame = (...blamed: Order) => [...new Set(blamed)].map((op) => operations.indexOf(op));
  const pairs = operations.flatMap((a) =>
    operations
      .filter((b) => a.key === b.key && a.value !== b.value && mustPrecede(model, a, b))
      .map((b) => [a, b] as const),
  );
  const stale = pairs.find(([, b]) => b.value === initial);
  if (stale)
    return {
      text: `${describePrecedence(model, ...stale)}, but one copy never goes back to ${formatValue(initial)}.`,
      blamed: blame(...stale),
    };
  for (const [a, b] of pairs) {
    const reverse = pairs.find(([c, d]) => c.key === a.key && c.value === b.value && d.value === a.value);
    if (reverse)
      return {
        text: `${describePrecedence(model, a, b)}, so one copy would hold ${formatOperand(a)} before ${formatOperand(b)}. But ${describePrecedence(model, ...reverse)}, which needs the opposite.`,
        blamed: blame(a, b, ...reverse),
      };
  }
  return null;
}
