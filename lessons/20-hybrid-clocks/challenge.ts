/** A server with a right clock takes over the time of a fast one: its lines are too late for the backup. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('missed-oven', 'Make the backup miss a pizza', {
  goal: 'Pizza 1 goes into the oven at 680 ms, and the kitchen’s clock is right. Make a backup as of 1,000 ms or later miss that line. Timestamps must be hybrid.',
  hints: [
    'The kitchen’s own clock shows 680 ms. When does it use a later timestamp?',
    'It takes the larger time. So it must hear of a time after 1,000 ms.',
    'Payment tells the kitchen its time, at 640 ms. Make Payment’s clock fast by at least 370 ms.',
  ],
  start: world.hybrid,
  must: {
    'the backup has no line of the kitchen': run.counts('saved of kitchen', 0),
    'the backup is as of 1,000 ms or later': run.counts('as of', { atLeast: 1000 }),
    'timestamps are hybrid': run.counts('hybrid', 1),
  },
  solution: [world.withClock(400)],
  decoys: [
    { variant: world.withClock(300), why: 'Payment tells the kitchen 940 ms. That still is in the backup.' },
    {
      variant: world.withClock(-500),
      why: 'A slow clock pulls nobody ahead. The kitchen keeps its own time.',
    },
    {
      variant: world.withClock(400, 'clock'),
      why: 'With timestamps from the clocks, the kitchen doesn’t care what Payment’s clock shows.',
    },
    { variant: world.asOf(660, world.hybrid), why: 'At 660 ms, the pizza isn’t in the oven yet.' },
  ],
});
