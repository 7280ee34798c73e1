/** The world of lesson 02: twenty orders over a link that loses three messages in ten. The app asks again, and Sam bakes again. */

import pizzaLost from '#/catalogue/orders/scenarios/pizza-lost';
import { adapt, lose, message, ms, rule, type ScriptItem, type World } from '#/course/author';

export default adapt(pizzaLost, {
  name: 'network-is-reliable',
  press: [],
  nodes: [
    { id: 'app', role: 'app', label: 'App', x: 18, y: 50 },
    { id: 'kitchen', role: 'kitchen', label: 'Sam', x: 82, y: 50 },
  ],
  front: ['lost', 'sends', 'memory'],
  results: {
    'too many so far':
      '{orders|order|orders}, {pizzas|pizza|pizzas} so far. {extra|is a duplicate|are duplicates}.',
    'too few': '{orders} orders, {pizzas} pizzas. {none|customer stays|customers stay} hungry.',
  },
});

/** Three messages in ten get lost, the app repeats until it is confirmed, and Sam remembers nothing. */
export const forgetful: World = {};
export const remembers: World = { knobs: { memory: 'with the work' } };
export const sentOnce: World = { knobs: { sends: 'once' } };

/** Repeated after 60 ms, though a confirmation takes 100 ms. */
export const impatient: World = { knobs: { 'repeat-after': 60 } };
export const impatientRemembers: World = { knobs: { 'repeat-after': 60, memory: 'with the work' } };
export const nothingLost: World = { knobs: { lost: 0 } };
export const impatientNothingLost: World = { knobs: { lost: 0, 'repeat-after': 60 } };

const losing = (from: string, to: string): World => ({
  knobs: { lost: 0 },
  script: [{ at: 0, command: rule([{ from, to }], { loss: 0.3 }) }],
});
export const onlyOrdersLost = losing('app', 'kitchen');
export const onlyConfirmationsLost = losing('kitchen', 'app');

/** So many orders that chance evens out. */
export const twoThousand: World = { params: { orders: 2000, everyUs: 8_000 } };

/** One customer and a good link. */
export const oneOrder: World = { knobs: { lost: 0 }, params: { orders: 1 } };
const loseConfirmation = (nth: number): ScriptItem =>
  lose(message('kitchen', 'app', 'confirmation', nth), 25 * ms);
export const oneConfirmationLost: World = { ...oneOrder, script: [loseConfirmation(1)] };
export const twoConfirmationsLost: World = {
  ...oneOrder,
  script: [loseConfirmation(1), loseConfirmation(2)],
};
export const orderLost: World = { ...oneOrder, script: [lose(message('app', 'kitchen', 'order'), 25 * ms)] };
