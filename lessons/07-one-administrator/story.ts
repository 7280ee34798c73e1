/** The run of the story: everybody deploys in the same instant, and one order is on its way. */

import { compare, step, story } from '#/author';
import { atOnce, expanded, kitchenFirst } from './worlds';

export default story(atOnce, [
  step('An order leaves', { type: 'sent', kind: 'order', from: 'phone', message: 7 }).says(
    'It is 1.75 s. The phone app writes the customer’s street under “address”, as always.',
  ),
  step('Everybody deploys', { type: 'invoked', node: 'web' }).says(
    'At 2 s, both apps and the kitchen switch to “deliverTo”. The order is still on its way.',
  ),
  step('Sam bakes a pizza for nowhere', {
    type: 'persisted',
    node: 'kitchen',
    key: 'ledger',
    holding: null,
  }).says(
    'The kitchen looks under “deliverTo” and finds nothing. An empty field isn’t an error, so Sam bakes.',
  ),
  step('The phone app hears “confirmed”', {
    type: 'delivered',
    kind: 'confirmation',
    to: 'phone',
    message: 7,
  }).says('The customer is told that the pizza is coming. It has no address.'),
]);

export const twins = {
  both: compare('New name only', kitchenFirst, 'Both names for 5 s', expanded).differs(
    'in the second run, the kitchen reads both names for 5 s',
  ),
};
