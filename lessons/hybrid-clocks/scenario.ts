/** The shop from the lesson on Lamport clocks, with one pizza and a point-in-time backup of all logs. */

import { adapt, choice, ms, param, range, slider, type Variant } from '#/course/author';
import pizzaLogs from '#/protocols/logical-clocks/scenarios/lamport';

const { nodes, links, durable, knobs, ...shop } = pizzaLogs;
const isServer = (id: string): boolean => id !== 'door';

export default adapt(shop, {
  name: 'hybrid-clocks',
  title: 'A backup as of one moment',
  summary:
    'A pizza shop’s server passes an order on to Payment, and Payment to the kitchen. Each of them writes a line with a timestamp to its own log. Payment’s clock is 200 ms slow. A backup has all lines with a timestamp up to 1,000 ms.',
  scene: 'backup',
  playbackUsPerSecond: 22 * ms,
  tryStartUs: 1_090 * ms,
  nodes: nodes.filter(({ id }) => isServer(id)),
  links: links.filter(({ between }) => between.every(isServer)),
  durable: {
    shop: durable?.shop ?? {},
    payment: durable?.payment ?? {},
    kitchen: { task: { text: 'baked' } },
  },
  workload: [{ id: 'order', at: 1_100 * ms, node: 'shop', op: { f: 'order', value: 'pizza' } }],
  faultDefaults: { atUs: 1_120 * ms, downtimeUs: 300 * ms, delayUs: 200 * ms },
  params: { sort: 'timestamp' },
  primaryKnobs: ['payment-clock', 'backup', 'timestamps'],
  knobs: [
    slider('backup', 'Backup as of', param('backupUs'), range(800, 1500, 20, 'ms'), {
      help: 'The backup has every line with a timestamp up to this moment.',
      default: 1000,
    }),
    ...knobs.filter(({ id }) => id === 'payment-clock'),
    choice('timestamps', 'Timestamps', param('timestamps'), {
      options: { clock: 'Wall clock', hybrid: 'Hybrid' },
      help: 'Wall clock: what the server’s own clock shows. Hybrid: that, or more if the server has heard of a later timestamp.',
      default: 'clock',
    }),
  ],
  actions: [],
  spec: 'backup',
  checks: ['Lamport timestamps follow causes'],
});

export const hybrid: Variant = { knobs: { timestamps: 'hybrid' } };

export const withClock = (offsetMs: number, timestamps: 'clock' | 'hybrid' = 'hybrid'): Variant => ({
  knobs: { timestamps, 'payment-clock': offsetMs },
});
export const withBackupAt = (backupMs: number, { knobs }: Variant = {}): Variant => ({
  knobs: { ...knobs, backup: backupMs },
});

export const fastShop: Variant = {
  knobs: { 'payment-clock': 0, backup: 1200 },
  script: [{ at: 0, command: { verb: 'clock', node: 'shop', offsetUs: 200 * ms } }],
};
