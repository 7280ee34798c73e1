/** The run of the story: the replica with the right clock loses the newest write. */

import { step, story } from '#/author';
import { aFast } from './worlds';

export default story(aFast, [
  step('A stores “on”', { type: 'persisted', node: 'A' }).says(
    'It is 420 ms. A’s clock is 120 ms fast, so “on” gets the timestamp 540.',
  ),
  step('B receives the update', { type: 'persisted', node: 'B' }).says(
    'B stores “on” too, with A’s timestamp. By B’s clock it is only 460 ms.',
  ),
  step('“Off” reaches B', { type: 'delivered', kind: 'write', to: 'B' }).says(
    'Ann’s “off” arrives. B’s clock is right and says 480. That is less than 540, so B keeps “on”.',
  ),
  step('Ann hears “done”', { type: 'completed', op: 'ann-turns-it-off' }).says(
    'B has followed its rule, and sees no error. So Ann doesn’t get one either.',
  ),
  step('Bob looks', { type: 'completed', op: 'bob-looks' }).says(
    'He sees “on”. The newest write is gone from both replicas. No message was lost, and nothing crashed.',
  ),
]);
