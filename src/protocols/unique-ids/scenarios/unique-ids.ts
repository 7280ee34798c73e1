/** Two checkouts give their orders IDs, and store them in one database. Customers come at random moments. */

import {
  adapt,
  choice,
  clockOffsetOf,
  constantLatency,
  link,
  ms,
  param,
  range,
  second,
  slider,
  toggle,
} from '#/engine/scenario/builders';

const RUN_LIMIT_US = 10 * second;
const noClockStep = { verb: 'clock', node: 'A', stepUs: 0 } as const;

export default adapt(
  {},
  {
    name: 'unique-ids',
    title: 'Two checkouts, one table of orders',
    summary:
      'Two checkouts, A and B, take 40 orders at random moments of one second. Each checkout uses its clock, in milliseconds, as the ID of an order. A database stores the orders by ID. Messages take 70 ms from A, and 105 ms from B.',
    protocol: 'unique-ids',
    // Nora and Ben arrive in the same millisecond. Their second has about the expected number of collisions,
    // both with 40 orders (1) and with 100 (5).
    seed: 13_892,
    nodes: [
      { id: 'A', role: 'till', label: 'Checkout A' },
      { id: 'database', role: 'database', label: 'Database' },
      { id: 'B', role: 'till', label: 'Checkout B' },
    ],
    scene: 'orders',
    playbackUsPerSecond: 115 * ms,
    // B is further away, so that Nora’s order is seen in its row before Ben’s replaces it.
    links: [
      link('A', 'database', constantLatency(70 * ms)),
      link('B', 'database', constantLatency(105 * ms)),
    ],
    script: [
      // A knob sets the size of the step, which is never undone.
      {
        id: 'clock step',
        at: 500 * ms,
        durationUs: RUN_LIMIT_US,
        command: noClockStep,
        endCommand: noClockStep,
      },
    ],
    stop: { atUs: RUN_LIMIT_US },
    faultDefaults: { atUs: 418 * ms, downtimeUs: 200 * ms, delayUs: 200 * ms },
    knobs: [
      slider('orders', 'Orders per second', param('orders'), range(2, 100, 2), {
        help: 'The customers come at random moments of one second, half of them to each checkout.',
        default: 40,
      }),
      slider(
        'clock-step',
        'A’s clock jumps back',
        { scripted: 'clock step', adjusts: 'value', scale: -ms },
        range(0, 500, 50, 'ms'),
        { help: 'After 500 ms, the clock of checkout A jumps back by this much.', default: 0, healthy: 0 },
      ),
      choice('scheme', 'Order ID', param('scheme'), {
        options: { timestamp: 'Timestamp', snowflake: 'Snowflake', random: 'Random' },
        help: 'Timestamp: the checkout’s clock in milliseconds. Snowflake: that, a machine ID and a counter. Random: random bits.',
        default: 'timestamp',
      }),
      toggle('unique', 'Unique constraint', param('hasUniqueConstraint'), {
        help: 'The database rejects an order whose ID is already in use.',
        default: false,
      }),
      toggle('same-machine', 'Same machine ID', param('sharesMachineId'), {
        help: 'Both checkouts are configured as machine 1.',
        default: false,
        only: { knob: 'scheme', is: 'snowflake' },
      }),
      slider('bits', 'Random bits', param('randomBits'), range(2, 122, 2), {
        help: 'A random UUID has 122 random bits.',
        default: 122,
        only: { knob: 'scheme', is: 'random' },
      }),
      slider('b-clock', 'B’s clock is fast by', clockOffsetOf('B'), range(0, 300, 50, 'ms'), {
        help: 'How far the clock of checkout B is ahead, during the whole run.',
        default: 0,
      }),
    ],
    primaryKnobs: ['orders', 'clock-step', 'scheme'],
    actions: [],
  },
);
