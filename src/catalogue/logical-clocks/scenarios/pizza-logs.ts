/** A pizza shop’s three servers, a door and four logs. Which line comes first? */

import {
  choice,
  clockOf,
  invoke,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
  steady,
  ways,
} from '#/course/author';
import { relay } from '../defaults';

const says = (id: string, at: number, node: string, f: string, value: string) =>
  ({ id, at, node, op: { f, value } }) as const;

export default {
  ...relay,
  name: 'pizza-logs',
  title: 'Four logs in one list',
  summary:
    'A pizza shop’s server passes each order on to Payment, and Payment to the kitchen. Each of them writes a line to its own log. The door writes one too, and hears from nobody. Payment’s clock is 200 ms slow, and the four logs are merged into one list.',
  seed: 1,
  nodes: [
    { id: 'shop', role: 'server', label: 'Shop', x: 18, y: 26 },
    { id: 'payment', role: 'server', label: 'Payment', x: 80, y: 26 },
    { id: 'kitchen', role: 'server', label: 'Kitchen', x: 80, y: 76 },
    { id: 'door', role: 'server', label: 'Door', x: 18, y: 76 },
  ],
  links: [
    link('shop', 'payment', steady(40 * ms)),
    link('payment', 'kitchen', steady(40 * ms)),
    link('kitchen', 'door', steady(40 * ms)),
  ],
  durable: {
    shop: { task: { says: 'ordered', next: 'payment' } },
    payment: { task: { says: 'paid', next: 'kitchen' } },
    kitchen: { task: { says: 'in the oven' } },
    door: { task: { says: 'opened' } },
  },
  workload: [
    says('first-order', 600_000, 'shop', 'order', 'pizza 1'),
    says('second-order', 1_100_000, 'shop', 'order', 'pizza 2'),
    says('door-opens', 1_600_000, 'door', 'open', 'door'),
  ],
  stop: { atUs: 3 * second },
  front: ['payment-clock', 'latency', 'sort'],
  press: ['unlock'],
  until: { type: 'persisted', node: 'door' },
  knobs: [
    slider('payment-clock', 'Payment’s clock', clockOf('payment'), range(-500, 500, 10, 'ms'), {
      help: 'How far it is off. Below zero it is slow, above zero it is fast.',
      default: -200,
    }),
    slider(
      'latency',
      'Message delay',
      latency([...ways('shop', 'payment'), ...ways('payment', 'kitchen'), ...ways('kitchen', 'door')]),
      range(10, 200, 10, 'ms'),
      { help: 'How long every message takes.', default: 40 },
    ),
    choice('sort', 'Sort by', param('sort'), {
      of: { clock: 'Clock', number: 'Number' },
      help: 'Which stamp puts the lines of the merged log in order. Equal stamps: Shop, Payment, Kitchen, Door.',
      default: 'clock',
    }),
  ],
  actions: [
    {
      id: 'unlock',
      label: 'Unlock',
      command: invoke('kitchen', 'tell', 'door'),
      at: { type: 'persisted', node: 'kitchen', nth: 2 },
    },
    { id: 'open', label: 'Open the door', command: invoke('door', 'open', 'door') },
  ],
  moments: {
    ordered: { label: 'Pizza 1 is ordered', when: { type: 'persisted', node: 'shop' } },
    baked: { label: 'Pizza 1 is in the oven', when: { type: 'persisted', node: 'kitchen' } },
    door: { label: 'The door opens', when: { type: 'persisted', node: 'door' } },
  },
} as const;
