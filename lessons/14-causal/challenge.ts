/** The question is only 2 s late, and Bob has to be quick. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('quick-bob', 'A quick answer does harm', {
  goal: 'Now Ann’s messages to Cem take only 2 s, and the table is safe. Make Cem delete it anyway. Leave Ann to Cem at 2 s.',
  hints: [
    'Cem deletes the table 1 s after he has seen “Yes.”, unless the question is there by then.',
    'The “Yes.” must be there more than 1 s before the question.',
    'Drag Bob answers after to 0.5 s.',
  ],
  start: world.twoSecondsLate,
  must: {
    'Ann’s messages to Cem take 2 s': run.counts('slowest', 2),
    'Cem deletes the table': run.counts('acted', 1),
  },
  solution: [world.quickBob],
  decoys: [
    { variant: world.lessQuickBob, why: 'The question comes 0.2 s before Cem would delete the table.' },
    { variant: world.quickBobHeld, why: 'Bob is quick, but his answer waits for the question.' },
    { variant: world.atOnce, why: 'The table is gone, but Ann’s messages take 5 s.' },
  ],
});
