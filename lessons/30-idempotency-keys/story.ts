/** The run of the story: a crash between the charge and the key, and one receipt for two charges. */

import { compare, step, story } from '#/author';
import { crashBetween, oneWrite } from './worlds';

export default story(crashBetween, [
  step('The phone sends a key', { type: 'delivered', kind: 'order' }).says(
    'Nora’s purchase has key 1. This service charges the card first, and saves the key after that.',
  ),
  step('Charged, then crashed', { type: 'crashed', node: 'till' }).says(
    'The card is charged 10 dollars. Then the service crashes, before it can save the key.',
  ),
  step('The phone tries again', { type: 'sent', kind: 'order', nth: 2 }).says(
    'No receipt has come. So the phone sends the same request again, with the same key.',
  ),
  step('Charged again', { type: 'persisted', key: 'ledger', nth: 2 }).says(
    'The service looks for key 1, and doesn’t find it. So it charges the card a second time.',
  ),
  step('One receipt, two charges', { type: 'completed' }).says(
    'The phone has a receipt for 10 dollars, and no error. Nora paid 20.',
  ),
]);

export const twins = {
  'one-write': compare('Two writes', crashBetween, 'One write', oneWrite).differs(
    'in the second run, the service saves the key and the charge in one write',
  ),
};
