/** The run of the story: messages to the warehouse get lost, and every customer is thanked. */

import { compare, step, story } from '#/author';
import { green, outbox } from './worlds';

export default story(green, [
  step('All is well', { type: 'delivered', kind: 'thanks', nth: 5 }).says(
    'Customers pay, the shop tells the warehouse, and thanks them. A few workers do it all.',
  ),
  step('The link is full', { type: 'command', verb: 'rule' }).says(
    'The link between the shop and the warehouse has too much to carry. This will last for 5 s.',
  ),
  step('The warehouse doesn’t answer', { type: 'note', node: 'shop' }).says(
    'The shop waits for 1 s. It has the money, so it thanks the customer anyway. Without an outbox, it doesn’t tell the warehouse again.',
  ),
  step('An order gets lost', { type: 'dropped', kind: 'ship' }).says(
    'Some messages are only late. This one is gone, and the warehouse will never hear of the order.',
  ),
  step('Count the parcels', { type: 'timer fired', name: 'next page', nth: 180 }).says(
    'The dashboard has seen no error, and answers were fast. Only a count of parcels shows the damage.',
  ),
]);

export const twins = {
  outbox: compare('No outbox', green, 'Outbox', outbox).differs(
    'in the second run, the shop keeps each message until the warehouse confirms it',
  ),
};
