/** The run of the story: the same pizzas, with hybrid timestamps. */

import { step, story } from '#/author';
import { hybrid } from './worlds';

export default story(hybrid, [
  step('Pizza 1 is ordered', { type: 'persisted', node: 'shop' }).says(
    'Shop’s clock shows 600 ms, so the line gets the timestamp 600 ms. The message to Payment carries it.',
  ),
  step('Payment takes the larger time', { type: 'persisted', node: 'payment' }).says(
    'Its own clock shows 440 ms, but it has just heard of 600 ms. So it takes 600 ms, and sets the counter to 1.',
  ),
  step('The kitchen uses its own clock', { type: 'persisted', node: 'kitchen' }).says(
    'Its clock shows 680 ms. That is later than anything it has heard of, so it needs no counter.',
  ),
  step('Pizza 2 is ordered', { type: 'persisted', node: 'shop', nth: 2 }).says(
    'Its timestamp is 1,100 ms. That is too late for the backup.',
  ),
  step('Pizza 2 is paid', { type: 'persisted', node: 'payment', nth: 2 }).says(
    'Payment’s clock shows 940 ms, but the line gets 1,100 ms + 1. So the payment isn’t in the backup either.',
  ),
]);
