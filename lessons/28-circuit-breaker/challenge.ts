/** One breaker for two troubles: it should stay closed for a service that sometimes fails, and open for a dead one. */

import { challenge, run } from '#/author';
import * as world from './worlds';

const flakyPart = { from: 0, to: 5_000_000 };

export default challenge('flaky-then-dead', 'First it fails sometimes, then it is dead', {
  goal: 'Until 5 s, 40 % of the requests get lost. Then payments is dead until 10 s. Set the breaker so that most customers can pay in the first part, and the dead service gets at most 20 calls.',
  hints: [
    'In the first part, about 4 of 10 calls fail. In the second part, all of them fail.',
    'The breaker should open only if almost all of the last 10 calls have failed.',
    'Drag Failures to open to 9.',
  ],
  start: world.flakyThenDead({ breaker: true }),
  must: {
    'at least 11 customers per second can pay in the first 5 s': {
      measure: 'goodput',
      ...flakyPart,
      atLeast: 11,
    },
    'the dead service gets at most 20 calls': run.has(
      { type: 'dropped', to: 'payments', reason: 'receiver down' },
      { atLeast: 1, atMost: 20 },
    ),
  },
  solution: [world.flakyThenDead({ breaker: true, failures: 9 })],
  decoys: [
    {
      variant: world.flakyThenDead({ breaker: true, failures: 6 }),
      why: 'The breaker opens in the first part, although most calls succeed.',
    },
    {
      variant: world.flakyThenDead({}),
      why: 'Without a breaker, the dead service gets 96 calls, and each of these customers waits.',
    },
  ],
});
