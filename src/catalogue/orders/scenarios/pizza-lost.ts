/** Twenty orders over a link that loses messages: repeated until confirmed, some are baked twice. */

import { cut, link, mend, ms, second, steady, ways } from '#/course/author';
import { orders } from '../defaults';
import { lost, memory, repeatAfter, sends } from '../words';

const both = ways('app', 'kitchen');

export default {
  ...orders,
  name: 'pizza-lost',
  title: 'Twenty orders over a bad link',
  summary:
    'Twenty customers order a pizza each, one every 60 ms. Messages take 50 ms each way, and 3 in 10 get lost. The app sends an order again if no confirmation has come after 150 ms.',
  seed: 28,
  nodes: [
    { id: 'app', role: 'app', label: 'Pizza app', x: 18, y: 50 },
    { id: 'kitchen', role: 'kitchen', label: 'Sam’s kitchen', x: 82, y: 50 },
  ],
  links: [link('app', 'kitchen', steady(50 * ms))],
  params: { orders: 20, firstUs: 60_000, everyUs: 60_000 },
  stop: { atUs: 20 * second },
  knobs: [lost(both), repeatAfter, sends, memory],
  front: ['lost', 'repeat-after', 'sends', 'memory'],
  actions: [
    {
      id: 'cut',
      label: 'Cut the link for 0.5 s',
      command: cut(both),
      later: [{ afterUs: 500 * ms, command: mend(both) }],
      at: { type: 'sent', kind: 'order', nth: 5 },
    },
  ],
  press: ['cut'],
  moments: {
    'baked again': { label: 'pizza 21 is baked', when: { type: 'persisted', key: 'ledger', nth: 21 } },
  },
  teller: 'pizzas',
  checks: ['a confirmation means a pizza'],
} as const;
