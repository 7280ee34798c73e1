/** Few workers, and both orders and reviews to care for. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('four-workers', 'Four workers are enough', {
  goal: 'Sam pays for each worker, and can afford only 4. Reviews get 40× slower at 3 s. Let every order go through, and let visitors see reviews before 3 s.',
  hints: [
    'How can you keep slow reviews away from the workers that orders need?',
    'Make the workers separate. Then choose how many are for reviews.',
    'Choose separate. Then set Workers to 4 and For reviews to 2.',
  ],
  must: {
    'the shop has at most 4 workers': run.counts('workers', { atMost: 4 }),
    'at least 300 orders arrive': run.counts('orders', { atLeast: 300 }),
    'no order fails': run.counts('unordered', 0),
    // Whatever is done, slow reviews leave most visitors without any.
    'reviews are slow from 3 s on': run.counts('unread', { atLeast: 200 }),
    'at least 23 visitors per second see reviews before 3 s': {
      measure: 'goodput',
      node: 'readers',
      from: 0,
      to: 3_000_000,
      atLeast: 23,
    },
  },
  solution: [world.split(4, 2)],
  decoys: [
    { variant: world.withWorkers(4), why: 'Slow reviews take all four workers.' },
    {
      variant: world.split(4, 1),
      why: 'One worker can’t answer 30 visitors per second, even on a good day.',
    },
    { variant: world.split(4, 3), why: 'One worker can’t handle 30 orders per second.' },
    { variant: world.calmSplit(4, 2), why: 'The reviews have to get slow.' },
    { variant: world.split(6, 3), why: 'All orders go through, but Sam can’t afford six workers.' },
  ],
});
