/** The run of the story: within a third of a second, all six workers wait for reviews. */

import { compare, step, story } from '#/author';
import { separate, shared } from './worlds';

export default story(shared, [
  step('The reviews get slow', { type: 'command', verb: 'set' }).says(
    'Until now, the shop got its reviews in 50 ms, and some of its workers were always free. From now on, it takes 2 s.',
  ),
  step('All six workers wait', { type: 'sent', kind: 'lookup', from: 'shop', nth: 81 }).says(
    'Only 0.3 s have passed, and each worker is waiting for reviews. Look at the six boxes under the shop.',
  ),
  step('Somebody orders a pizza', { type: 'sent', kind: 'request', from: 'customers', nth: 94 }).says(
    'This order needs no reviews. But it needs a worker, and none is free.',
  ),
  step('The customer gives up', { type: 'timer fired', node: 'customers', name: 'time-out of call 94' }).says(
    'Nobody has taken the order for 1 s. The queue has room for 20 requests, and the shop rejects new ones whenever it is full.',
  ),
  step('Hardly any order gets through', { type: 'sent', kind: 'request', from: 'customers', nth: 340 }).says(
    'When a worker is free again, a visitor is often next. Then that worker waits for another 2 s.',
  ),
]);

export const twins = {
  pools: compare('Shared', shared, 'Separate', separate).differs(
    'in the second run, three workers are only for reviews, and three only for orders',
  ),
};
