/** Two teams rename a field on a Friday: the kitchen's at 2 s, the apps' four seconds later. */

import pizzaRenamed from '#/catalogue/orders/scenarios/pizza-renamed';
import { adapt, range, second, type World } from '#/course/author';

/** In seconds. What is deployed late still has a second in which to show what it costs. */
const deploys = (label: string, at: number) => ({ label, kind: range(1, 9, 0.25, 's'), default: at });

export default adapt(pizzaRenamed, {
  name: 'one-administrator',
  press: [],
  nodes: [
    { id: 'phone', role: 'app', label: 'Phone app', x: 10, y: 50 },
    { id: 'kitchen', role: 'kitchen', label: 'Sam', x: 50, y: 50 },
    { id: 'web', role: 'app', label: 'Web shop', x: 90, y: 50 },
  ],
  stop: { atUs: 10 * second },
  knobs: {
    'kitchen-deploys': deploys('Kitchen deploys', 2),
    'phone-deploys': deploys('Phone deploys', 6),
    'web-deploys': deploys('Web deploys', 6),
    'reads-both': { label: 'Reads both for' },
  },
  results: {
    'all with an address': '{pizzas|pizza|pizzas}, and each has an address.',
    'no address': '{lost|pizza|pizzas} had no address, and nobody saw an error.',
  },
});

const friday = (kitchen: number, phone: number, web: number, both = 0): World => ({
  knobs: { 'kitchen-deploys': kitchen, 'phone-deploys': phone, 'web-deploys': web, 'reads-both': both },
});

export const kitchenFirst: World = {};
export const appsFirst = friday(6, 2, 2);
export const atOnce = friday(2, 2, 2);
export const atOnceWithBoth = friday(2, 2, 2, 1);
export const expanded = friday(2, 6, 6, 5);
/** The kitchen drops the old name in the instant in which the apps do. */
export const droppedTooSoon = friday(2, 6, 6, 4);

export const closeTogether = friday(5.5, 6, 6, 1);
export const bothTooEarly = friday(2, 6, 6, 1);
export const bothTooLong = friday(2, 6, 6, 5);
export const bothTooLate = friday(7, 6, 6, 1);

/** The web shop belongs to another company, which deploys two seconds after the phone app. */
export const partnerLate = friday(2, 6, 8);
