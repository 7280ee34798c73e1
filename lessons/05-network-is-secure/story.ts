/** The run of the story: nobody can read the order, and one flipped bit makes nine pizzas of it. */

import { compare, step, story } from '#/author';
import { flipped, posed, posedAndChecked } from './worlds';

export default story(flipped, [
  step('Phone and shop agree on a key', { type: 'sent', kind: 'certificate', from: 'router' }).says(
    'The shop has answered Nora’s hello. Your router passes both messages on, but it can’t work out the key.',
  ),
  step('The order leaves, encrypted', { type: 'sent', kind: 'order', from: 'phone' }).says(
    'The phone has encrypted “1 pizza”. From now on, the order looks like noise.',
  ),
  step('You flip one bit', { type: 'sent', kind: 'order', from: 'router' }).says(
    'You can’t read the noise, but you know where the number of pizzas stands. There, 44 becomes 4c.',
  ),
  step('Sam bakes nine pizzas', { type: 'persisted', key: 'ledger' }).says(
    'The kitchen decrypts the order and reads “9 pizza”. Nothing looks wrong to Sam.',
  ),
  step('Nora’s phone says “confirmed”', { type: 'completed', op: 'nora-orders' }).says(
    'Nora doesn’t know about the other eight pizzas yet. Nobody has seen an error.',
  ),
]);

export const twins = {
  certificate: compare('Certificate ignored', posed, 'Certificate checked', posedAndChecked).differs(
    'in the second run, the phone checks the certificate',
  ),
};
