/** The run of the story: both lists are the same in the end, and the cheese is gone. */

import { compare, step, story } from '#/author';
import { joined, offline } from './worlds';

export default story(offline, [
  step('Kim goes into the cellar', { type: 'command', verb: 'cut' }).says(
    'There is no signal, so her phone is offline. The list still works: the phone has a copy.',
  ),
  step('Kim adds cheese', { type: 'completed', op: 'kim-adds' }).says(
    'Her phone saves it, and says so. It can’t reach Sam’s phone, so it will try again every second.',
  ),
  step('Sam adds ham', { type: 'completed', op: 'sam-adds' }).says(
    'There is no cheese on his copy. Now the two lists differ.',
  ),
  step('Kim comes back', { type: 'command', verb: 'mend' }).says(
    'Her phone is online again. With the next try, the phones send each other their lists.',
  ),
  step('The latest list wins', { type: 'persisted', node: 'K', nth: 2 }).says(
    'Sam changed his list at 3 s, and Kim changed hers at 1 s. So her phone replaces her list with his. The cheese is gone.',
  ),
]);

export const twins = {
  merge: compare('Latest list wins', offline, 'Join them', joined).differs(
    'in the second run, the phones join two lists that differ',
  ),
};
