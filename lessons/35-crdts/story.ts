/** The run of the story: the latest list replaces the other, and brings the cheese back. */

import { compare, step, story } from '#/author';
import { latest, remembered } from './worlds';

export default story(latest, [
  step('Both phones are offline', { type: 'command', verb: 'cut' }).says(
    'Kim and Sam can still use their lists. Each phone has a copy.',
  ),
  step('Kim deletes the cheese', { type: 'completed', op: 'kim-deletes' }).says(
    'She has bought it. Her list is empty now, but Sam’s phone doesn’t know.',
  ),
  step('Sam adds ham', { type: 'completed', op: 'sam-adds' }).says(
    'His list still has the cheese. Now it says cheese and ham.',
  ),
  step('The phones are online again', { type: 'command', verb: 'mend' }).says(
    'With the next try, they send each other their lists.',
  ),
  step('One list replaces the other', { type: 'persisted', node: 'kim', nth: 2 }).says(
    'Sam’s list is the latest, so Kim’s phone takes it. The cheese is back, and Sam will buy it again.',
  ),
]);

export const twins = {
  changes: compare('Keep the latest list', latest, 'Keep changes', remembered).differs(
    'in the second run, the phones keep all changes',
  ),
};
