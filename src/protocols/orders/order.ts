/** An order as the app keeps it, as the kitchen reads it, and as the ledger has it. */

import type { Json } from '#/sim';

/** What the app knows of an order; `late confirmation` came after the app had given up. */
export type Saw =
  | 'nothing yet'
  | 'confirmation'
  | 'silence'
  | 'late confirmation'
  | 'wrong address'
  | 'false certificate';

export interface Placed {
  readonly n: number;
  /** Pizzas, or dollars, or whatever is ordered. */
  readonly amount: number;
  /** How often it was sent. */
  readonly tries: number;
  readonly saw: Saw;
  /** How long the app waits for a confirmation, from the last time it was sent. */
  readonly patienceUs: number;
  /** By the app's own clock, where it learns from how long a confirmation takes; 0 elsewhere. */
  readonly sentAt: number;
  /** The call that asked for it; null for an order that the app placed by itself. */
  readonly op: string | null;
}

/** Which order it is, whoever brings it. */
export interface OrderNumber {
  readonly from: string;
  readonly n: number;
}

export interface Baked extends OrderNumber {
  readonly amount: number;
  /** Where it went; absent where orders carry no address, null where the kitchen could not read it. */
  readonly to?: string | null;
}

/** "phone 1". */
export const nameOf = ({ from, n }: OrderNumber): string => `${from} ${n}`;

export const isSame = (a: OrderNumber, b: OrderNumber): boolean => a.n === b.n && a.from === b.from;

export const ledgerOf = (durable: Readonly<Record<string, Json>>): readonly Baked[] =>
  (durable.ledger ?? []) as unknown as readonly Baked[];
