/** The run of the story: the same pizzas, counted. */

import { step, story } from '#/author';
import { byNumber } from './worlds';

export default story(byNumber, [
  step('Pizza 1 is ordered', { type: 'persisted', node: 'shop' }).says(
    'Shop hasn’t seen any number yet, so its line gets number 1. The message to Payment carries that 1.',
  ),
  step('Payment counts on from 1', { type: 'persisted', node: 'payment' }).says(
    'Payment has just seen 1, so its line gets number 2. Its clock is 200 ms slow, but that doesn’t matter here.',
  ),
  step('The kitchen counts on from 2', { type: 'persisted', node: 'kitchen' }).says(
    'Its line gets number 3. Sorted by number, all three lines stand in the right order.',
  ),
  step('Pizza 2 is ordered', { type: 'persisted', node: 'shop', nth: 2 }).says(
    'Shop has only seen its own 1. So this line gets number 2, although the kitchen is already at 3.',
  ),
  step('The door opens', { type: 'persisted', node: 'door' }).says(
    'This happens last. But the door hasn’t received any message, so its line gets number 1 and stands near the top.',
  ),
]);
