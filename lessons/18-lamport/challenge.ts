/** A line gets to the end of the list only if a message connects it with the others. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('door-last', 'Put the door where it belongs', {
  goal: 'The door opens last, but its line stands near the top. Get it to the end of the list, sorted by Lamport number. If you press Unlock, the kitchen sends the door a message that unlocks it.',
  hints: [
    'The door’s clock doesn’t matter here. What does a new number depend on?',
    'The door has to see a large number before it opens.',
    'Let the kitchen send the door a message after pizza 2 has gone into the oven. Press Unlock.',
  ],
  start: world.byNumber,
  must: {
    'the door’s line is the last one': run.counts('below door', 0),
    'the list is sorted by Lamport number': run.counts('numbered', 1),
  },
  solution: [world.unlocked],
  decoys: [
    { variant: world.opensLater, why: 'The door opens much later. But it still hasn’t seen any number.' },
    { variant: world.doorClockAhead, why: 'Its clock is fast, but Lamport numbers don’t use clocks.' },
    { variant: world.unlockedTooLate, why: 'The message reaches the door only after it has opened.' },
    { variant: world.byClock, why: 'The door is last, but the list is sorted by clock.' },
  ],
});
