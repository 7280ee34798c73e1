/** The run of the story: a lost confirmation becomes a second pizza, and nobody sees an error. */

import { compare, step, story } from '#/author';
import { forgetful, remembers } from './worlds';

const order2 = { type: 'persisted', key: 'ledger', holding: 2 } as const;

export default story(forgetful, [
  step('Sam bakes Nora’s pizza', order2).says(
    'Nora’s order is number 2. It arrives, Sam bakes a pizza, and his kitchen sends a confirmation.',
  ),
  step('The confirmation gets lost', { type: 'dropped', kind: 'confirmation' }).says(
    'The kitchen thinks that order 2 is done. The app is still waiting.',
  ),
  step('Sam bakes it again', { ...order2, nth: 2 }).says(
    'The app has sent order 2 again, until it got through. To Sam it looks like a new order, so Nora gets a second pizza.',
  ),
  step('Pizza 21', { type: 'persisted', key: 'ledger', nth: 21 }).says(
    'Sam has now baked more pizzas than there are customers. Some customers still have none.',
  ),
  step('Every order is confirmed', { type: 'delivered', kind: 'confirmation', nth: 20 }).says(
    'Order 16 is the last, because the link kept losing its messages. The app has 20 confirmations and no error, but Sam has baked 29 pizzas.',
  ),
]);

export const twins = {
  memory: compare('Sam forgets', forgetful, 'Sam remembers', remembers).differs(
    'in the second run, the kitchen remembers order numbers',
  ),
};
