/** The run of the story: Ann's server and Bob's server have one storage server in common, and that is enough. */

import { compare, step, story } from '#/author';
import { crashed, oneInCommon, withoutAsking } from './worlds';

export default story(oneInCommon, [
  step('Ann’s server asks', { type: 'delivered', to: 'ann', kind: 'promise', nth: 2 }).says(
    'It can reach only S1 and S2. Both say that they have stored nothing, so the seat is free.',
  ),
  step('Two store “Ann”', { type: 'persisted', node: 'S2', key: 'accepted' }).says(
    'Two of three is a majority. From now on, the seat is Ann’s. But no server knows that yet.',
  ),
  step('Ann’s server crashes', { type: 'crashed', node: 'ann' }).says(
    'The replies arrive too late. Ann doesn’t know that she has a seat.',
  ),
  step('Bob’s server asks', { type: 'delivered', to: 'bob', kind: 'promise', nth: 2 }).says(
    'It can reach only S2 and S3. S3 has nothing. But S2 says: “Ann”.',
  ),
  step('Bob’s server writes “Ann”', { type: 'completed', op: 'bob-books' }).says(
    'It has found a name, so it doesn’t write “Bob”. It finishes Ann’s booking, and tells Bob that the seat is taken.',
  ),
]);

export const twins = {
  asking: compare('Ask first', crashed, 'Just write', withoutAsking).differs(
    'in the second run, the servers write without asking',
  ),
};
