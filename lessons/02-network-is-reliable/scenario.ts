/** The world of lesson 02: twenty orders over a link that loses three messages in ten. The app asks again, and Sam bakes again. */

import pizzaLost from '#/protocols/orders/scenarios/pizza-lost';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...pizzaLost,
  name: 'network-is-reliable',
  nodes: [
    { id: 'app', role: 'app', label: 'App', x: 18, y: 50 },
    { id: 'kitchen', role: 'kitchen', label: 'Sam', x: 82, y: 50 },
  ],
  front: ['lost', 'sends', 'memory'],
  press: [],
  results: {
    'too many so far':
      '{orders|order|orders}, {pizzas|pizza|pizzas} so far. {extra|is a duplicate|are duplicates}.',
    'too few': '{orders} orders, {pizzas} pizzas. {none|customer stays|customers stay} hungry.',
  },
} satisfies Authored<Scenario>;
