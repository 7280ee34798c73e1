/** What the shop's screen says of a run. It follows from that run alone, so it is true in any order of changes. */

import { formatCount } from '#/engine/text';
import { CUSTOMER_COUNT } from './crowd';
import { type Customer, countFate, MAX_TRIES } from './serve-customers';

export function formatShopHeadline(customers: readonly Customer[]): string {
  const overcharged = countFate(customers, 'overcharged');
  return overcharged > 0 ? `${overcharged} of ${CUSTOMER_COUNT} overcharged` : 'Nobody overcharged';
}

export function describeShop(isSafe: boolean, customers: readonly Customer[]) {
  if (!isSafe)
    return {
      title: 'Bad luck is enough',
      text: 'A lost message stopped Payments between charging and saving the key, so the retry charged again. Now switch on the safe key.',
    };
  const unanswered = countFate(customers, 'unanswered');
  const price =
    unanswered > 0
      ? ` ${formatCount(unanswered, 'customer')} still heard nothing after ${MAX_TRIES} tries.`
      : '';
  return {
    title: 'Now a retry is safe',
    text: `Storage saves the key and the charge together, or neither. Its unique index refuses a second copy of a key, even if two tries overlap.${price}`,
  };
}
