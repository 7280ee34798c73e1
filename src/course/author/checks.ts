/** Builders for checks: assertions about a finished run, used by claims, options and puzzles. */

import type { Authored } from '#/engine/scenario/builders/authored';
import { second } from '#/engine/units';
import type { Check } from '../schema/claim';

type CheckWith<Key extends string> = Authored<Extract<Check, Record<Key, unknown>>>;
type Pattern = CheckWith<'count'>['count'];
type OperationCheck = CheckWith<'operation'>;
type MeasureCheck = CheckWith<'measure'>;
type Bounds = Pick<MeasureCheck, 'atLeast' | 'atMost'>;
/** An exact number, or inclusive bounds. */
type Amount = number | Bounds;

const toBounds = (amount: Amount) => (typeof amount === 'number' ? { is: amount } : amount);

/**
 * Check builders: `[run.violates('linearizable'), run.returns('bob-reads', 0)]`. `lab protocol <name>` lists
 * the valid names.
 */
export const run = {
  /** The property of the scenario's spec holds. */
  satisfies: (property: string) => ({ property, holds: true }),
  violates: (property: string) => ({ property, holds: false }),
  /** The spec's facts have these values: `run.hasFacts({ response: 'timeout', charges: 1 })`. */
  hasFacts: (facts: CheckWith<'facts'>['facts']) => ({ facts }),
  /** The run ends with this status. */
  hasStatus: (status: CheckWith<'status'>['status']) => ({ status }),
  /** The call with this id returns this value. */
  returns: (operation: string, returned: Exclude<OperationCheck['returned'], undefined>) => ({
    operation,
    returned,
  }),
  endsWith: (operation: string, outcome: NonNullable<OperationCheck['outcome']>) => ({ operation, outcome }),
  /** Checks a named number that the protocol reports about the run, such as `pizzas`. */
  counts: (number: string, amount: Amount) => ({ number, ...toBounds(amount) }),
  /** The number of events that match the pattern. Defaults to at least one. */
  has: (count: Pattern, amount: Amount = { atLeast: 1 }) => ({ count, ...toBounds(amount) }),
  /** Both events occur, in this order. */
  inOrder: (earlier: Pattern, later: Pattern) => ({ earlier, later }),
  /** A load measure over an interval in seconds: `run.measures('goodput', [5, 8], { atLeast: 15 })`. */
  measures: (
    measure: MeasureCheck['measure'],
    [from, to]: readonly [number, number],
    amount: Bounds & Pick<MeasureCheck, 'node'>,
  ) => ({ measure, from: from * second, to: to * second, ...amount }),
};

/** Checks several numbers at once: `numbers({ orders: 20, pizzas: { atLeast: 21 } })`. */
export const numbers = (expected: Readonly<Record<string, Amount>>) =>
  Object.entries(expected).map(([number, amount]) => run.counts(number, amount));
