/** One storm, and as few habits as possible. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('three-habits', 'Three habits against a full link', {
  goal: 'The link to the warehouse is full. Half of the messages get lost, and the others are 3 s late. Get the shop through this storm with at most three habits.',
  hints: [
    'Three things go wrong: workers wait, orders get lost, and some orders arrive twice.',
    'There is one habit against each of them.',
    'Turn on Timeouts, Safe retries and Outbox.',
  ],
  start: world.link,
  must: {
    'the shop keeps its four promises': run.counts('survived', 1),
    'at most three habits are on': run.counts('habits', { atMost: 3 }),
    'messages to the warehouse get lost': run.has({ type: 'dropped', kind: 'ship' }),
  },
  solution: [world.linkSolved],
  decoys: [
    { variant: world.linkNoRetries, why: 'Some orders arrive twice, and the warehouse sends two parcels.' },
    { variant: world.linkNoTimeouts, why: 'Workers wait for the warehouse for ever, and the shop stops.' },
  ],
});
