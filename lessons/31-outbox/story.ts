/** The run of the story: an order that the shop has saved and the warehouse never hears of. */

import { compare, step, story } from '#/author';
import { outbox, savesFirst } from './worlds';

export default story(savesFirst, [
  step('Ann’s lamp is on its way', { type: 'persisted', key: 'parcels' }).says(
    'Ann has paid. The shop has saved her order, and has told the warehouse about it.',
  ),
  step('Saved, then crashed', { type: 'crashed', node: 'shop' }).says(
    'Ben has paid too, and his order is saved. Then the server crashes, before it can tell the warehouse.',
  ),
  step('The shop is back', { type: 'restarted', node: 'shop' }).says(
    'Ben’s order is still in the database. But the program starts from the beginning. It doesn’t know that it was in the middle of something.',
  ),
  step('Cleo gets her lamp', { type: 'persisted', key: 'parcels', nth: 2 }).says(
    'The next order goes through as if nothing had happened.',
  ),
  step('Four paid, three parcels', { type: 'completed', nth: 4 }).says(
    'The warehouse has never heard of Ben. His lamp stays on the shelf until he calls and complains.',
  ),
]);

export const twins = {
  outbox: compare('No outbox', savesFirst, 'Outbox', outbox).differs(
    'in the second run, the message is saved together with the order',
  ),
};
