/**
 * The dual-write problem. Four customers buy a lamp each. During the second order, the shop crashes between
 * saving the order and notifying the warehouse.
 */

import {
  bothWays,
  choice,
  constantLatency,
  crash,
  defineScenario,
  durationOf,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';

const warehouseLinks = bothWays('shop', 'warehouse');

const createPurchase = (name: string, at: number) =>
  ({ id: `${name}-buys`, at, node: 'customers', op: { f: 'buy', value: 'lamp' } }) as const;

export default defineScenario({
  protocol: 'checkout',
  name: 'outbox',
  title: 'Four lamps and a crash',
  summary:
    'Four customers buy a lamp each. The shop’s server saves an order, and then tells the warehouse. During the second order it crashes between the two steps, and it is soon back. Messages take 200 ms.',
  seed: 1,
  nodes: [
    { id: 'customers', role: 'customer', label: 'Customers' },
    { id: 'shop', role: 'shop', label: 'Shop' },
    { id: 'warehouse', role: 'warehouse', label: 'Warehouse' },
  ],
  links: [
    link('customers', 'shop', constantLatency(200 * ms)),
    link('shop', 'warehouse', constantLatency(200 * ms)),
  ],
  workload: [
    createPurchase('ann', 100 * ms),
    createPurchase('ben', 1000 * ms),
    createPurchase('cleo', 2100 * ms),
    createPurchase('dan', 2700 * ms),
  ],
  script: [timedFault('crash', 1000 * ms, second, crash('shop', { afterEffect: 1, on: 'order' }))],
  stop: { atUs: 8 * second },
  // The third parcel has just been sent, and the shop doesn't know yet.
  faultDefaults: { atUs: 2600 * ms, downtimeUs: 3 * second, delayUs: 200 * ms },
  playbackUsPerSecond: 320_000,
  primaryKnobs: ['down', 'lost', 'notification', 'deduplicates'],
  knobs: [
    choice('notification', 'Tell warehouse', param('notification'), {
      options: { 'after saving': 'after saving', 'before saving': 'before saving', outbox: 'with outbox' },
      help: 'With an outbox, the shop saves the message together with the order, and sends it until the warehouse answers.',
      default: 'after saving',
    }),
    slider('down', 'Shop is down for', durationOf('crash'), range(0, 4, 1, 's'), {
      help: 'How long the server is down after it has crashed during the second order. 0 s: it doesn’t crash.',
      default: 1,
    }),
    slider('lost', 'Messages lost', loss(warehouseLinks), range(0, 60, 10, '%'), {
      help: 'Between the shop and the warehouse.',
      default: 0,
    }),
    toggle('deduplicates', 'Ignore repeats', param('deduplicates'), {
      help: 'The warehouse remembers order numbers, and ships nothing if the same order arrives again.',
      default: false,
    }),
  ],
  spec: 'parcels',
  scene: 'parcels',
  checks: ['thanks mean an order'],
  limitations: ['A customer whose order gets no answer doesn’t try again.'],
  explore: {
    maxCrashes: 1,
    mayCrash: ['shop'],
    depth: 60,
    states: 100_000,
    workload: [createPurchase('ann', 0)],
    params: { maxSends: 2 },
  },
});
