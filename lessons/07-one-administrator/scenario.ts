/** Two teams rename a field on a Friday: the kitchen's at 2 s, the apps' four seconds later. */

import { range, second } from '#/author';
import pizzaRenamed from '#/protocols/orders/scenarios/pizza-renamed';
import type { Authored, Scenario } from '#/scenarios';

const shop = pizzaRenamed;

type Knob = Authored<Scenario>['knobs'][number];

/** In seconds. What is deployed late still has a second in which to show what it costs. */
const deploys = (label: string, at: number): Partial<Knob> => ({
  label,
  kind: range(1, 9, 0.25, 's'),
  default: at,
});

const changes: Readonly<Record<string, Partial<Knob>>> = {
  'kitchen-deploys': deploys('Kitchen deploys', 2),
  'phone-deploys': deploys('Phone deploys', 6),
  'web-deploys': deploys('Web deploys', 6),
  'reads-both': { label: 'Reads both for' },
};

const places: Readonly<Record<string, { label: string; x: number }>> = {
  phone: { label: 'Phone app', x: 10 },
  kitchen: { label: 'Sam', x: 50 },
  web: { label: 'Web shop', x: 90 },
};

export default {
  ...shop,
  name: 'one-administrator',
  nodes: ['phone', 'kitchen', 'web'].flatMap((id) =>
    shop.nodes.filter((node) => node.id === id).map((node) => ({ ...node, ...places[id], y: 50 })),
  ),
  stop: { atUs: 10 * second },
  knobs: shop.knobs.map((knob) => ({ ...knob, ...changes[knob.id] })),
  press: [],
  results: {
    'all with an address': '{pizzas|pizza|pizzas}, and each has an address.',
    'no address': '{lost|pizza|pizzas} had no address, and nobody saw an error.',
  },
} satisfies Authored<Scenario>;
