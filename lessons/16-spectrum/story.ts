/** The run of the story: the servers promise nothing, and three people plan two dinners. */

import { compare, step, story } from '#/author';
import { causesFirst, none, oneCopy } from './worlds';

export default story(none, [
  step('Two ideas at once', { type: 'invoked', op: 'bob-writes' }).says(
    'Ann writes “Pizza?”, and Bob writes “Sushi?”. Neither has seen the other’s message.',
  ),
  step('Ann sees both', { type: 'completed', op: 'ann-looks' }).says(
    'Her chat says: “Pizza? Sushi?” She likes the last idea, sushi, and writes “OK.”',
  ),
  step('Cem sees no sushi', { type: 'completed', op: 'cem-looks' }).says(
    'Bob’s message is still on its way to him. His chat says: “Pizza? OK.” “OK.” seems to answer “Pizza?”, so he goes for pizza.',
  ),
  step('Bob sees another order', { type: 'completed', op: 'bob-looks' }).says(
    'His own message came first on his server. His chat says: “Sushi? Pizza? OK.” So he goes for pizza, too.',
  ),
]);

export const twins = {
  ends: compare('One copy', oneCopy, 'Causes first', causesFirst).differs(
    'in the second run, the servers only promise that causes come first',
  ),
};
