/** The run of the story: the servers wait, and the order of the writes is right. */

import { compare, step, story } from '#/author';
import { asks, waits } from './worlds';

export default story(waits, [
  step('A gives “ordered” a timestamp', { type: 'delivered', kind: 'write', to: 'A' }).says(
    'It is 28 ms. A’s clock is 7 ms fast, so the timestamp is 35 ms. Now A waits for 14 ms.',
  ),
  step('The shop hears “done”', { type: 'completed', op: 'shop-orders' }).says(
    'It is 45 ms. By now, even B’s slow clock has passed 35 ms.',
  ),
  step('The bank refuses', { type: 'invoked', node: 'bank' }).says(
    'The shop has asked for the money, and there is none. So the shop’s billing service cancels the order at B.',
  ),
  step('B gives “cancelled” a timestamp', { type: 'delivered', kind: 'write', to: 'B' }).says(
    'It is 49 ms. B’s clock is 7 ms slow, so the timestamp is 42 ms. That is later than 35 ms.',
  ),
  step('Both servers keep “cancelled”', { type: 'delivered', kind: 'news', nth: 2 }).says(
    'It has the later timestamp. Nobody bakes the pizza.',
  ),
]);

export const twins = {
  price: compare('Wait', waits, 'Ask', asks).differs(
    'in the second run, the servers ask for timestamps instead of waiting',
  ),
};
