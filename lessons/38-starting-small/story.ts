/** The run of the story: timeouts alone turn a shop that stops into a shop that charges twice. */

import { compare, step, story } from '#/author';
import { timeouts, timeoutsAndRetries } from './worlds';

export default story(timeouts, [
  step('A receipt gets lost', { type: 'dropped', kind: 'receipt' }).says(
    'Payments has charged a customer. The shop doesn’t know, because the receipt never arrives.',
  ),
  step('The timeout helps', { type: 'note' }).says(
    'After 1 s, the shop stops waiting. Its worker is free again, so the shop stays open.',
  ),
  step('The retry does harm', { type: 'note', node: 'payments' }).says(
    'The shop has called payments again. Payments doesn’t recognise the order, and charges the card again.',
  ),
  step('Open, and wrong', { type: 'timer fired', name: 'next page', nth: 180 }).says(
    'Without timeouts, this shop would have stopped. With timeouts and unsafe retries, it takes money that isn’t its own.',
  ),
]);

export const twins = {
  retries: compare('Timeouts', timeouts, 'And safe retries', timeoutsAndRetries).differs(
    'in the second run, payments recognises an order that it has charged',
  ),
};
