/** The run of the story: the address book is right at once, and the phones find out one after another. */

import { compare, step, story } from '#/author';
import { moved, openLongEnough } from './worlds';

const looksAgain = (to: string) => ({ type: 'delivered', kind: 'here', to, nth: 2 }) as const;

export default story(moved, [
  step('The kitchen moves', { type: 'invoked', node: 'book' }).says(
    'Sam bakes in a new place now. The address book has the new address at once.',
  ),
  step('Ben’s order goes wrong', { type: 'sent', kind: 'wrong address' }).says(
    'Ben’s phone still has the old address. A hairdresser answers: “No pizza here.”',
  ),
  step('Nora’s phone looks again', looksAgain('nora')).says(
    'It has kept the old address for 30 s. Now it asks the address book, and Nora gets a pizza again.',
  ),
  step('Ben’s phone looks again', looksAgain('ben')).says(
    'Two phones have found the new kitchen. Ivy’s phone is still sending orders to the hairdresser.',
  ),
  step('Ivy’s phone looks again', looksAgain('ivy')).says(
    'It had looked up the old address one second before the move. Its last wrong order left 29 s after the move.',
  ),
]);

export const twins = {
  overlap: compare('Closes at once', moved, 'Open for 30 s', openLongEnough).differs(
    'in the second run, the old kitchen stays open for 30 s',
  ),
};
