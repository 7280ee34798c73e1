/** Three deployments and one second in which both names are read. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('one-second', 'Rename the field in one second', {
  goal: 'This time the kitchen may read both names for 1 s at most. Move all three sides to the new name, and let no pizza lose its address.',
  hints: [
    'While the kitchen reads both names, either name is fine. What must happen in that second?',
    'Both apps must switch in that second, and the last old order must arrive before it ends.',
    'Set Kitchen deploys to 5.5 s, and Reads both for to 1 s.',
  ],
  must: {
    'every pizza has an address': run.counts('lost', 0),
    'the kitchen reads both names for at most 1 s': run.counts('both', { atMost: 1 }),
  },
  solution: [world.closeTogether, world.atOnceWithBoth],
  decoys: [
    { variant: world.bothTooLong, why: 'No pizza is lost, but the kitchen reads both names for 5 s.' },
    { variant: world.bothTooEarly, why: 'The kitchen drops the old name 3 s before the apps do.' },
    { variant: world.bothTooLate, why: 'The apps write the new name 1 s before the kitchen can read it.' },
    { variant: world.atOnce, why: 'One order was on its way, written the old way.' },
  ],
});
