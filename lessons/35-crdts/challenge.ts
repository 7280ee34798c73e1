/** A deletion deletes only the additions that it has seen. */

import { challenge } from '#/author';
import * as world from './worlds';

export default challenge('cheese-stays', 'Deleted last, and still there', {
  goal: 'The phones keep changes, and this time Sam adds cheese, not ham. Kim deletes the cheese at 1 s. Make her deletion the last change, and keep cheese on both lists.',
  hints: [
    'Sam has to add his cheese before 1 s. But why does it get deleted then?',
    'Kim deletes only the cheese that she can see.',
    'Set Sam adds at to 0.6 s, and Offline for to 2 s. Then Kim can’t see Sam’s cheese.',
  ],
  start: world.twoCheeses,
  must: {
    'both lists say cheese': { observed: 'kim cheese; sam cheese' },
    'Kim deletes after Sam adds': {
      earlier: { type: 'completed', op: 'sam-adds' },
      later: { type: 'completed', op: 'kim-deletes' },
    },
  },
  solution: [world.unseen],
  decoys: [
    { variant: world.seen, why: 'The phones are online. Kim sees Sam’s cheese, and deletes it too.' },
    { variant: world.tooLate, why: 'Sam adds his cheese after Kim’s deletion.' },
    { variant: world.unseenLatest, why: 'The phones keep the latest list. That is Kim’s, and it is empty.' },
  ],
});
