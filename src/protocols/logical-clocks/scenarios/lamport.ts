/** Merges the logs of four servers in a pizza shop, sorted by skewed wall clocks or by logical timestamps. */

import {
  bothWays,
  choice,
  clockOffsetOf,
  constantLatency,
  defineScenario,
  invoke,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

const createOperation = (id: string, at: number, node: string, f: string, value: string) =>
  ({ id, at, node, op: { f, value } }) as const;

export default defineScenario({
  protocol: 'logical-clocks',
  checks: ['Lamport timestamps follow causes'],
  name: 'lamport',
  title: 'Four logs in one list',
  summary:
    'A food shop’s server passes each order on to Payment, and Payment to the kitchen. Each of them writes a line to its own log. The door writes one too, but receives no messages. Payment’s clock is 200 ms slow, and the four logs are merged into one list.',
  seed: 1,
  scene: 'merged log',
  playbackUsPerSecond: 46 * ms,
  nodes: [
    { id: 'shop', role: 'server', label: 'Shop' },
    { id: 'payment', role: 'server', label: 'Payment' },
    { id: 'kitchen', role: 'server', label: 'Kitchen' },
    { id: 'door', role: 'server', label: 'Door' },
  ],
  links: [
    link('shop', 'payment', constantLatency(40 * ms)),
    link('payment', 'kitchen', constantLatency(40 * ms)),
    link('kitchen', 'door', constantLatency(40 * ms)),
  ],
  durable: {
    shop: { task: { text: 'ordered', next: 'payment' } },
    payment: { task: { text: 'paid', next: 'kitchen' } },
    kitchen: { task: { text: 'cooked' } },
    door: { task: { text: 'opened' } },
  },
  workload: [
    createOperation('first-order', 600_000, 'shop', 'order', 'pizza'),
    createOperation('second-order', 1_100_000, 'shop', 'order', 'taco'),
    createOperation('door-opens', 1_600_000, 'door', 'open', 'door'),
  ],
  stop: { atUs: 5 * second },
  faultDefaults: { atUs: 500 * ms, downtimeUs: 300 * ms, delayUs: 600 * ms },
  primaryKnobs: ['payment-clock', 'latency', 'sort'],
  knobs: [
    slider('payment-clock', 'Payment’s clock', clockOffsetOf('payment'), range(-500, 500, 10, 'ms'), {
      help: 'How far it is off. Below zero it is slow, above zero it is fast.',
      default: -200,
    }),
    slider(
      'latency',
      'Message delay',
      latency([
        ...bothWays('shop', 'payment'),
        ...bothWays('payment', 'kitchen'),
        ...bothWays('kitchen', 'door'),
      ]),
      range(10, 200, 10, 'ms'),
      { help: 'How long every message takes.', default: 40 },
    ),
    choice('sort', 'Sort by', param('sort'), {
      options: { clock: 'Clock', number: 'Counter' },
      help: 'The servers’ wall clocks, or their Lamport clocks. Ties go in this order: Shop, Payment, Kitchen, Door.',
      default: 'clock',
    }),
  ],
  actions: [
    {
      id: 'unlock',
      label: 'Unlock the door',
      command: invoke('kitchen', 'notify', 'door'),
    },
  ],
});
