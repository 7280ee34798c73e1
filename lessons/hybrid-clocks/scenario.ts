/** The shop from the lesson on Lamport clocks without its door, plus a point-in-time backup of all logs. */

import { adapt, choice, ms, param, range, slider, type Variant } from '#/course/author';
import pizzaLogs from '#/protocols/logical-clocks/scenarios/lamport';

const { nodes, links, durable, workload, knobs, scene, playbackUsPerSecond, ...shop } = pizzaLogs;
const isServer = (id: string): boolean => id !== 'door';
const positions: Readonly<Record<string, object>> = {
  shop: { x: 0, y: 0, portrait: { x: 0, y: 0 } },
  payment: { x: 41, y: 50, portrait: { x: 100, y: 0 } },
  kitchen: { x: 0, y: 100, portrait: { x: 100, y: 100 } },
};

export default adapt(shop, {
  name: 'hybrid-clocks',
  primaryActions: [],
  title: 'A backup as of one moment',
  summary:
    'A pizza shop’s server passes each order on to Payment, and Payment to the kitchen. Each of them writes a line with a timestamp to its own log. Payment’s clock is 200 ms slow. A backup has all lines with a timestamp up to 1,000 ms.',
  nodes: nodes.filter(({ id }) => isServer(id)).map((node) => ({ ...node, ...positions[node.id] })),
  links: links.filter(({ between }) => between.every(isServer)),
  durable: {
    shop: durable?.shop ?? {},
    payment: durable?.payment ?? {},
    kitchen: { task: { text: 'in the oven' } },
  },
  workload: (workload ?? [])
    .filter(({ node }) => isServer(node))
    .map((call, i) => ({ ...call, op: { f: 'order', value: `pizza ${i + 1}` } })),
  groundTruthPanel: { x: 100, y: 50, portrait: { x: 0, y: 100 } },
  faultDefaults: { atUs: 500 * ms, downtimeUs: 300 * ms, delayUs: 200 * ms },
  params: { sort: 'timestamp' },
  primaryKnobs: ['backup', 'payment-clock', 'timestamps'],
  knobs: [
    slider('backup', 'Backup as of', param('backupUs'), range(100, 1400, 20, 'ms'), {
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
  moments: {
    ordered: { label: 'Pizza 2 is ordered', when: { type: 'persisted', node: 'shop', nth: 2 } },
    paid: { label: 'Pizza 2 is paid for', when: { type: 'persisted', node: 'payment', nth: 2 } },
  },
  spec: 'backup',
  checks: ['Lamport timestamps follow causes'],
});

/** Payment's clock is 200 ms slow, and each line is timestamped by its server's wall clock. */
export const byClock: Variant = {};
export const hybrid: Variant = { knobs: { timestamps: 'hybrid' } };

export const withClock = (offsetMs: number, timestamps: 'clock' | 'hybrid' = 'hybrid'): Variant => ({
  knobs: { timestamps, 'payment-clock': offsetMs },
});
export const withBackupAt = (backupMs: number, { knobs }: Variant = byClock): Variant => ({
  knobs: { ...knobs, backup: backupMs },
});
