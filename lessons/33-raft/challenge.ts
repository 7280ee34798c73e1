/** An entry disappears, and nobody was promised that it would stay. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('lose-red', 'Make “red” disappear', {
  goal: 'Alice writes “red” at 400 ms. Let S1 store it, but make Bob read 0. You may lose messages and crash servers, but their disks survive.',
  hints: [
    'As soon as three servers have “red”, you are too late. How many may have it?',
    'S1 sends “red” to four servers at 410 ms. Pause there, and drag messages off their links.',
    'At 410 ms, lose the messages from S1 to S2, S4 and S5, and crash S1. Then play to the end.',
  ],
  must: {
    'S1 stores “red”': run.has({ type: 'persisted', node: 'S1', key: 'log', holding: 'red' }),
    'Bob reads 0': run.answers('bob-reads', 0),
  },
  solution: [world.twoHaveIt, world.caughtInTime],
  decoys: [
    { variant: world.leaderCrashes, why: 'All five servers had stored “red” before S1 crashed.' },
    {
      variant: world.threeHaveIt,
      why: 'Three servers have “red”, and no server can lead without one of them.',
    },
    { variant: world.sentAgain, why: 'S1 still leads, and sends “red” again until it arrives.' },
  ],
});
