/** Two polite servers that refuse each other for ever. */

import { challenge } from '#/author';
import * as world from './worlds';

export default challenge('nobody-gets-it', 'Keep the seat empty', {
  goal: 'Nothing is broken tonight. Both servers work, and every message arrives. Choose when Bob’s server starts, so that nobody gets the seat in 10 s.',
  hints: [
    'A storage server refuses an old attempt as soon as a newer one has asked.',
    'Bob’s server must ask after Ann’s has asked, and before “Ann” is stored. And then the same must happen to Bob.',
    'Set Bob starts after to 120 ms.',
  ],
  start: world.calm,
  target: {
    checks: [
      { outcome: 'nothing' },
      { count: { type: 'crashed' }, is: 0 },
      { count: { type: 'paused' }, is: 0 },
      { count: { type: 'dropped' }, is: 0 },
    ],
    says: ['nobody gets the seat', 'no server crashes', 'no server is paused', 'every message arrives'],
  },
  solution: [world.endless],
  decoys: [
    {
      variant: world.overtaken,
      why: 'Bob’s server asks so early that it is done before Ann’s server can try again.',
    },
    { variant: world.inTime, why: 'Bob’s server asks too late: “Ann” is already stored.' },
    { variant: world.randomWaits, why: 'The servers wait for random times, so one of them gets through.' },
  ],
});
