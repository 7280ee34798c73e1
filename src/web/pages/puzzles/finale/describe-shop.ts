/** What the first chapter's ending says of a run. It follows from that run alone, so it is true in any order of changes. */

import { formatCount } from '#/engine/text';
import type { ShopDesign } from './choose-designs';
import { CUSTOMER_COUNT } from './crowd';
import { type Customer, countFate, getFate, MAX_TRIES } from './serve-customers';

export const DESIGN_NAMES = {
  first: 'The first design',
  learner: 'Your design',
  sample: 'The sample design',
};

export function formatShopHeadline(customers: readonly Customer[]): string {
  const [overcharged, unpaid] = [countFate(customers, 'overcharged'), countFate(customers, 'unpaid')];
  if (unpaid > overcharged) return `${unpaid} of ${CUSTOMER_COUNT} ate for free`;
  return overcharged > 0 ? `${overcharged} of ${CUSTOMER_COUNT} overcharged` : 'Nobody overcharged';
}

function describeUnanswered(customers: readonly Customer[]): string {
  const unanswered = customers.filter((customer) => getFate(customer) === 'unanswered');
  if (unanswered.length === 0) return '';
  const paid = unanswered.filter(({ charges }) => charges > 0).length;
  const payment = paid > 0 ? `${paid} had paid, but got no receipt` : 'they paid nothing';
  const noun = countFate(customers, 'overcharged') > 0 ? 'other customer' : 'customer';
  return `${formatCount(unanswered.length, noun)} gave up after ${MAX_TRIES} tries: ${payment}.`;
}

/** @param before The same customers with the first design. */
export function describeShop(
  { source, holds }: ShopDesign,
  customers: readonly Customer[],
  before: readonly Customer[],
) {
  const name = DESIGN_NAMES[source];
  const isHarmful = countFate(customers, 'overcharged') + countFate(customers, 'unpaid') > 0;
  const comparison = `The first design overcharged ${formatCount(countFate(before, 'overcharged'), 'customer')} here.`;
  const unanswered = describeUnanswered(customers);
  const say = (title: string, ...sentences: string[]) => ({
    title,
    text: sentences.filter(Boolean).join(' '),
  });
  if (holds) {
    if (countFate(before, 'overcharged') === 0)
      return say('An easy day', 'The first design gets through this day too. Drag the loss up.', unanswered);
    return say(
      `${name} works`,
      comparison,
      unanswered
        ? `Messages still get lost, so ${unanswered} A later retry with the same key is safe.`
        : 'Phones still retry, but now a retry is safe. What if you lose more messages?',
    );
  }
  if (!isHarmful)
    return say(
      `${name} was lucky`,
      'An attack can still break it. Here nothing crashed, and no two tries overlapped.',
      unanswered,
    );
  if (source === 'first')
    return say(
      'No attacker needed',
      'A lost message stopped Payments between charging and saving the key, so the retry charged again.',
      unanswered,
    );
  return say(`${name} still fails`, comparison, 'Attack your cards to see what goes wrong.', unanswered);
}
