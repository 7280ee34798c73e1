/** The other way round: errors on the dashboard, and no promise broken. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('honest-errors', 'Errors that harm nobody', {
  goal: 'You have seen a green dashboard and missing parcels. Now find the opposite. At least five customers see an error, but everybody who pays does so once and gets one parcel.',
  hints: [
    'First repair what this shop lacks.',
    'Then choose a storm in which the shop has to say no.',
    'Turn on Outbox, and set Storm to no payments.',
  ],
  must: {
    'five customers see an error': run.counts('errors', { atLeast: 5 }),
    'nobody pays too much': run.keeps('everybody pays once'),
    'everybody who has paid gets one parcel': run.keeps('one parcel per payment'),
  },
  solution: [world.paymentsDown],
  decoys: [
    { variant: world.outbox, why: 'All promises are kept, but nobody sees an error.' },
    { variant: world.paidTwice, why: 'Customers pay twice.' },
    { variant: world.green, why: 'Parcels are missing.' },
  ],
});
