/** Spreads the customers' runs, which have no clock, over the time of an animation. */

import type { Mood } from '#/engine/contracts';
import { type Face, getTurn } from './crowd';
import { type Customer, isOvercharged } from './serve-customers';

export const PRICE_DOLLARS = 10;
export const FLIGHT_MS = 360;
/** After the last try, every customer is sent a card statement, which takes this long. */
export const STATEMENT_MS = 1200;
const TRY_MS = 2.5 * FLIGHT_MS;
const ARRIVAL_GAP_MS = 25;

export const getTryStartMs = (customer: number, tryIndex: number): number =>
  ARRIVAL_GAP_MS * (1 + getTurn(customer)) + TRY_MS * tryIndex;

export const getEndMs = (customers: readonly Customer[]): number =>
  Math.max(...customers.map(({ tries }, i) => getTryStartMs(i, tries.length))) + STATEMENT_MS;

/** Until their statement arrives, customers know only what their phones show. */
export function getPayingFace({ tries }: Customer, index: number, nowMs: number): Face {
  const charges = tries.findLast((_, i) => getTryStartMs(index, i) + FLIGHT_MS <= nowMs)?.charges ?? 0;
  let mood: Mood = nowMs < getTryStartMs(index, 0) ? 'calm' : 'waiting';
  if (nowMs >= getTryStartMs(index, tries.length - 1) + 2 * FLIGHT_MS) mood = 'pleased';
  return { mood, highlight: charges > 1 ? 'harm' : undefined, tag: `$${PRICE_DOLLARS * charges}` };
}

/** @param before The same customer with the first design. */
export function getFinalFace(customer: Customer, before: Customer): Face {
  const tag = `$${PRICE_DOLLARS * customer.charges}`;
  if (isOvercharged(customer)) return { mood: 'upset', highlight: 'harm', tag };
  return { mood: 'pleased', highlight: isOvercharged(before) ? 'ok' : undefined, tag };
}
