/** What the screens with a crowd share. */

import type { Mood } from '#/engine/contracts';

export const CUSTOMER_COUNT = 100;

export interface Face {
  readonly mood: Mood;
  readonly highlight?: 'harm' | 'waiting' | 'ok' | undefined;
  /** An amount, shown with the highlight. */
  readonly tag?: string;
}

/** Has no factor in common with the number of customers. */
const STRIDE = 37;

/** Gives each customer a different turn from 0, scattered over the crowd. */
export const getTurn = (customer: number): number => (customer * STRIDE) % CUSTOMER_COUNT;
