import { cancelledOrder } from '#/protocols/time/systems/cancelled-order';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...cancelledOrder,
  name: 'central-time',
  title: 'Ordered, then cancelled',
  summary:
    'A pizza shop keeps its orders on two servers, A and B. The shop saves “ordered” at A. When that is done, it asks the bank for the money. The bank refuses, and tells the shop’s billing service, which saves “cancelled” at B. A’s clock is 7 ms fast, B’s is 7 ms slow. They can also ask a timestamp server, T, which is 20 ms away.',
  fold: false,
  front: ['error', 'wait', 'stamps'],
  press: [],
  until: { type: 'delivered', kind: 'news', nth: 2 },
} satisfies Authored<Scenario>;
