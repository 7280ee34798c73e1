/** The run of the story: a write has ended, and a reader doesn’t see it. */

import { compare, step, story } from '#/author';
import { ownCopy, throughA } from './worlds';

export default story(ownCopy, [
  step('Alice starts to write 1', { type: 'invoked', op: 'alice-writes' }).says(
    'Her bar starts here. The write can take effect from now on.',
  ),
  step('A stores the 1', { type: 'persisted', node: 'A' }).says(
    'A sends an answer to Alice and an update to B. The update takes longer.',
  ),
  step('The write ends', { type: 'completed', op: 'alice-writes' }).says(
    'Alice hears that 1 is written, and her bar ends. From now on, every new read should return 1.',
  ),
  step('Bob reads 0', { type: 'completed', op: 'bob-reads' }).says(
    'Bob’s bar starts after Alice’s bar has ended. There is no moment in it at which a single copy would have said 0.',
  ),
]);

export const twins = {
  leader: compare('B answers itself', ownCopy, 'B asks A', throughA).differs(
    'in the second run, B asks A before it answers Bob',
  ),
};
