/** A storage that looks only at the numbers of writes: A must wake up between B's read and B's booking. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('between-read-and-write', 'Book the table twice anyway', {
  goal: 'This storage does check lock numbers, but only on writes. With a freeze of 5 s, it refuses A’s booking. Change how long A freezes, so that the table gets booked twice.',
  hints: [
    'The storage refuses A as soon as B has written something.',
    'So A’s booking must arrive after B has read, and before B books.',
    'B gets the lock when A’s lease is over. Let A wake up just then.',
  ],
  start: world.refusedLate,
  must: {
    'the table is booked twice': run.counts('bookings', 2),
    'the storage checks lock numbers': run.has({ type: 'persisted', key: 'highest lock number' }),
  },
  solution: [world.between],
  decoys: [
    {
      variant: world.inTime,
      why: 'A wakes up while it still has the lock. B then sees that the table is taken.',
    },
    { variant: world.numbered, why: 'This storage checks the numbers of reads as well, so it refuses A.' },
    { variant: world.twoInCharge, why: 'The table is booked twice, but the storage doesn’t check anything.' },
  ],
});
