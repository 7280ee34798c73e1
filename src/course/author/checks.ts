/** What must be true at the end of a run. Claims, options and challenges are made of these checks. */

import type { Check } from '../schema/claim';
import type { Authored } from '../schema/lesson';
import { second } from './units';

type Of<Key extends string> = Authored<Extract<Check, Record<Key, unknown>>>;
type Pattern = Of<'count'>['count'];
type Call = Of<'operation'>;
type Measured = Of<'measure'>;
type Bounds = Pick<Measured, 'atLeast' | 'atMost'>;
/** Exactly this number, or any in a range. */
type Amount = number | Bounds;

const amount = (is: Amount) => (typeof is === 'number' ? { is } : is);

/** `checks: [run.breaks('linearizable'), run.answers('bob-reads', 0)]`. `lab protocol <name>` lists the names. */
export const run = {
  /** A property of the protocol holds. */
  keeps: (property: string) => ({ property, holds: true }),
  breaks: (property: string) => ({ property, holds: false }),
  /** The call with this id returns this value. */
  answers: (operation: string, saw: Exclude<Call['saw'], undefined>) => ({ operation, saw }),
  ends: (operation: string, ended: NonNullable<Call['ended']>) => ({ operation, ended }),
  /** A number that the scenario's teller gives. */
  counts: (number: string, is: Amount) => ({ number, ...amount(is) }),
  /** So many events fit the pattern; at least one, if you don't say. */
  has: (count: Pattern, is: Amount = { atLeast: 1 }) => ({ count, ...amount(is) }),
  /** Both events happen, in this order. */
  inOrder: (earlier: Pattern, later: Pattern) => ({ earlier, later }),
  /** A measure of load between two moments, in seconds: `run.measures('goodput', [5, 8], { atLeast: 15 })`. */
  measures: (
    measure: Measured['measure'],
    [from, to]: readonly [number, number],
    is: Bounds & Pick<Measured, 'node'>,
  ) => ({ measure, from: from * second, to: to * second, ...is }),
};

/** Several numbers at once: `numbers({ orders: 20, pizzas: { atLeast: 21 } })`. */
export const numbers = (wanted: Readonly<Record<string, Amount>>) =>
  Object.entries(wanted).map(([number, is]) => run.counts(number, is));
