/** One storm, and as few habits as possible. */

import { challenge } from '#/author';
import * as world from './worlds';

export default challenge('three-habits', 'Three habits against a full link', {
  goal: 'The link to the warehouse is full. Half of the messages get lost, and the others are 3 s late. Get the shop through this storm with at most three habits.',
  hints: [
    'Three things go wrong: workers wait, orders get lost, and some orders arrive twice.',
    'There is one habit against each of them.',
    'Turn on Timeouts, Safe retries and Outbox.',
  ],
  start: world.link,
  target: {
    checks: [
      { number: 'survived', is: 1 },
      { number: 'habits', atMost: 3 },
      { count: { type: 'dropped', kind: 'ship' }, atLeast: 1 },
    ],
    says: [
      'the shop keeps its four promises',
      'at most three habits are on',
      'messages to the warehouse get lost',
    ],
  },
  solution: [world.linkSolved],
  decoys: [
    { variant: world.linkNoRetries, why: 'Some orders arrive twice, and the warehouse sends two parcels.' },
    { variant: world.linkNoTimeouts, why: 'Workers wait for the warehouse for ever, and the shop stops.' },
  ],
});
