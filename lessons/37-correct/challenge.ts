/** The other way round: errors on the dashboard, and no promise broken. */

import { challenge } from '#/author';
import * as world from './worlds';

export default challenge('honest-errors', 'Errors that harm nobody', {
  goal: 'You have seen a green dashboard and missing parcels. Now find the opposite. At least five customers see an error, but everybody who pays does so once and gets one parcel.',
  hints: [
    'First repair what this shop lacks.',
    'Then choose a storm in which the shop has to say no.',
    'Turn on Outbox, and set Storm to no payments.',
  ],
  target: {
    checks: [
      { number: 'errors', atLeast: 5 },
      { property: 'everybody pays once', holds: true },
      { property: 'one parcel per payment', holds: true },
    ],
    says: ['five customers see an error', 'nobody pays too much', 'everybody who has paid gets one parcel'],
  },
  solution: [world.paymentsDown],
  decoys: [
    { variant: world.outbox, why: 'All promises are kept, but nobody sees an error.' },
    { variant: world.paidTwice, why: 'Customers pay twice.' },
    { variant: world.green, why: 'Parcels are missing.' },
  ],
});
