/** The whole menu in Sydney, almost as fast as light allows. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('quarter-second', 'Load the menu in a quarter of a second', {
  goal: 'Nora stays in Sydney, and she wants to see all 12 dishes. Show them to her within 250 ms.',
  hints: [
    'One trip to London and back takes 170 ms. How many can you afford?',
    'The phone must not wait for one answer before it asks for the next dish.',
    'Set Requests to “one for all” or “all together”, and play to the end.',
  ],
  must: {
    'Nora waits at most 250 ms': run.counts('ms', { atMost: 250 }),
    'she sees 12 dishes': run.counts('dishes', { atLeast: 12 }),
    'she is in Sydney': run.counts('km', { atLeast: 17_000 }),
  },
  solution: [world.oneRequest, world.together],
  decoys: [
    { variant: world.fastServer, why: 'The server is 10 times faster, and Nora still waits over 2 s.' },
    { variant: world.halfTheMenu, why: 'Half of the menu takes half of the time, which is still over 1 s.' },
    { variant: world.nextDoor, why: 'That is fast, but Nora isn’t in Sydney any more.' },
  ],
});
