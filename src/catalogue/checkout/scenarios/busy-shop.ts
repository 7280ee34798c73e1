/** Ninety customers in 36 s, and a storm that strikes twice. Five habits decide how the shop comes through it. */

import { link, param, second, steady, toggle } from '#/course/author';
import type { habits } from '#/protocols/checkout/habits';
import { storms } from '#/protocols/checkout/params';
import { checkout } from '../defaults';
import { stormScript, USUAL_US } from '../storms';

const usual = steady(USUAL_US);

const habit = (id: string, sets: keyof typeof habits, label: string, help: string) =>
  toggle(id, label, param(sets), { help, default: false });

export default {
  ...checkout,
  name: 'busy-shop',
  title: 'Eight storms over one shop',
  summary:
    'Ninety customers buy a lamp each within 36 s, and open 180 pages. The shop has four workers. For each order it calls payments, saves the order, and tells the warehouse. A storm strikes after 5 s and after 20 s, for 5 s each.',
  seed: 1,
  nodes: [
    { id: 'customers', role: 'crowd', label: 'Customers', x: 12, y: 26 },
    { id: 'train', role: 'crowd', label: 'On a train', x: 12, y: 76 },
    { id: 'shop', role: 'store', label: 'Shop', x: 50, y: 50 },
    { id: 'payments', role: 'payments', label: 'Payments', x: 88, y: 26 },
    { id: 'warehouse', role: 'warehouse', label: 'Warehouse', x: 88, y: 76 },
  ],
  links: [
    link('customers', 'shop', usual),
    link('train', 'shop', usual),
    link('shop', 'payments', usual),
    link('shop', 'warehouse', usual),
  ],
  params: { metrics: true, storm: 'replies lost' },
  script: stormScript,
  stop: { atUs: 60 * second },
  pace: 3_000_000,
  knobs: [
    {
      id: 'storm',
      label: 'Storm',
      bind: { param: 'storm' },
      kind: [{ value: 'none', label: 'none' }, ...storms.map((value) => ({ value, label: value }))],
      default: 'replies lost',
    },
    habit('timeouts', 'timeouts', 'Timeouts', 'A call ends after 1 s, and is made once more.'),
    habit(
      'retries',
      'recognises',
      'Safe retries',
      'Everybody recognises an order that they have had already.',
    ),
    habit(
      'breaker',
      'breaker',
      'Circuit breaker',
      'After five failures in a row, payments isn’t called for 1 s.',
    ),
    habit('outbox', 'outbox', 'Outbox', 'A message to the warehouse is kept until it is confirmed.'),
    habit('review', 'review', 'Fallacy review', 'After the first strike, the team repairs the cause.'),
  ],
  front: ['storm', 'timeouts', 'retries', 'outbox'],
  press: [],
  actions: [],
  moments: { strike: { label: 'the storm strikes', when: { type: 'command' } } },
  teller: 'storm',
} as const;
