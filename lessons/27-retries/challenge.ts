/** The same hundred phones, and a service that isn't stormed. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('everybody-back', 'Reconnect 100 phones within 3 s', {
  goal: 'Bring all 100 phones back within 3 s. Together, they may make fewer than 350 calls. The service stays as it is.',
  hints: [
    'The service needs 1 s for 100 phones. It loses time when nobody calls.',
    'Phones that wait for the same time come back together.',
    'Set Wait to random, and First wait to 200 ms.',
  ],
  must: {
    'there are at least 100 phones': run.counts('phones', { atLeast: 100 }),
    'all of them are connected again': run.counts('back', { atLeast: 100 }),
    'the last phone is back within 3 s': run.counts('took', { atMost: 3 }),
    'the phones make fewer than 350 calls': run.counts('calls', { atMost: 349 }),
  },
  solution: [world.random],
  decoys: [
    { variant: world.fixed, why: 'The phones are back after 1.9 s, but they need 505 calls.' },
    { variant: world.doubling, why: 'The last phone is back after 11 s.' },
  ],
});
