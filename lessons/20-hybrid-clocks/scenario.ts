/** The pizza shop of lesson 18 without its door, and a backup of all its logs as of one moment. */

import pizzaLogs from '#/catalogue/logical-clocks/scenarios/pizza-logs';
import { adapt, choice, param, range, slider, type World } from '#/course/author';

const { nodes, links, durable, workload, knobs, ...shop } = pizzaLogs;
const isInside = (id: string): boolean => id !== 'door';
/** Far enough apart that a message can show its timestamp on the way. */
const places: Readonly<Record<string, { readonly x: number; readonly y: number }>> = {
  shop: { x: 14, y: 24 },
  payment: { x: 86, y: 24 },
  kitchen: { x: 14, y: 80 },
};

export default adapt(shop, {
  name: 'hybrid-clocks',
  press: [],
  title: 'A backup as of one moment',
  summary:
    'A pizza shop’s server passes each order on to Payment, and Payment to the kitchen. Each of them writes a line with a timestamp to its own log. Payment’s clock is 200 ms slow. A backup has all lines with a timestamp up to 1,000 ms.',
  nodes: nodes.filter(({ id }) => isInside(id)).map((node) => ({ ...node, ...places[node.id] })),
  links: links.filter(({ between }) => between.every(isInside)),
  durable: { shop: durable?.shop ?? {}, payment: durable?.payment ?? {}, kitchen: durable?.kitchen ?? {} },
  workload: (workload ?? []).filter(({ node }) => isInside(node)),
  params: { sort: 'timestamp' },
  front: ['backup', 'payment-clock', 'timestamps'],
  until: { type: 'persisted', node: 'kitchen', nth: 2 },
  knobs: [
    slider('backup', 'Backup as of', param('backupUs'), range(100, 1400, 20, 'ms'), {
      help: 'The backup has every line with a timestamp up to this moment.',
      default: 1000,
    }),
    ...knobs.filter(({ id }) => id === 'payment-clock'),
    choice('timestamps', 'Timestamps', param('timestamps'), {
      of: { clock: 'Clock', hybrid: 'Hybrid' },
      help: 'Clock: what the server’s own clock shows. Hybrid: that, or more if the server has heard of a later timestamp.',
      default: 'clock',
    }),
  ],
  actions: [],
  kinds: { job: { short: 'JOB', shape: 'square', words: 'order' } },
  moments: {
    ordered: { label: 'Pizza 2 is ordered', when: { type: 'persisted', node: 'shop', nth: 2 } },
    paid: { label: 'Pizza 2 is paid for', when: { type: 'persisted', node: 'payment', nth: 2 } },
  },
  teller: 'backup',
  checks: ['an effect has the larger number'],
});

/** Payment's clock is 200 ms slow, and every line has the time of its server's clock. */
export const byClock: World = {};
export const hybrid: World = { knobs: { timestamps: 'hybrid' } };
export const clocksAreRight: World = { knobs: { timestamps: 'hybrid', 'payment-clock': 0 } };

export const withClock = (ms: number, timestamps: 'clock' | 'hybrid' = 'hybrid'): World => ({
  knobs: { timestamps, 'payment-clock': ms },
});
export const asOf = (ms: number, { knobs }: World = byClock): World => ({ knobs: { ...knobs, backup: ms } });
