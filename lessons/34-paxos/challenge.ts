/** Two polite servers that refuse each other for ever. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('nobody-gets-it', 'Keep the seat empty', {
  goal: 'Nothing is broken tonight. Both servers work, and every message arrives. Choose when Bob’s server starts, so that nobody gets the seat in 10 s.',
  hints: [
    'A storage server refuses an old attempt as soon as a newer one has asked.',
    'Bob’s server must ask after Ann’s has asked, and before “Ann” is stored. And then the same must happen to Bob.',
    'Set Bob starts after to 120 ms.',
  ],
  start: world.calm,
  must: {
    'nobody gets the seat': { observed: 'nothing' },
    'no server crashes': run.has({ type: 'crashed' }, 0),
    'no server is paused': run.has({ type: 'paused' }, 0),
    'every message arrives': run.has({ type: 'dropped' }, 0),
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
