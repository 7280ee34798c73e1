/** Nora is in Sydney, and her phone loads a menu from London, one dish after another. */

import pizzaMenu from '#/catalogue/round-trips/scenarios/pizza-menu';
import { adapt, link, steady, type World } from '#/course/author';

const SYDNEY = 17_000;

export default adapt(pizzaMenu, {
  name: 'latency-is-zero',
  press: [],
  title: 'A menu, loaded from Sydney',
  summary:
    'Nora is in Sydney, 17,000 km from the server in London. Her phone loads a menu of 12 dishes, one request after another. The server works 5 ms on each dish. A message takes 5 µs per km.',
  nodes: [
    { id: 'phone', role: 'phone', label: 'Nora', x: 82, y: 60 },
    { id: 'server', role: 'server', label: 'London', x: 18, y: 40 },
  ],
  links: [link('phone', 'server', steady(5 * SYDNEY))],
  knobs: {
    distance: { label: 'Distance', help: 'From Nora’s phone to the server in London.', default: SYDNEY },
    dishes: { more: true },
    work: { label: 'Server work', help: 'How long the server works on each dish.' },
    way: {
      label: 'Requests',
      kind: [
        { value: 'one by one', label: 'one by one' },
        { value: 'together', label: 'all together' },
        { value: 'in one request', label: 'one for all' },
      ],
    },
  },
  front: ['distance', 'work', 'way'],
  until: { type: 'completed' },
  results: {
    'not opened': 'Nora is {where}. She opens the menu.',
    loading: '{dishes} of {all} dishes after {time}.',
    'loaded slowly': 'Nora waited {time} {where}: {trips|round trip|round trips}.',
    loaded: 'Nora waited {time} {where}: {trips|round trip|round trips}.',
  },
});

// Nora is in Sydney unless a world says otherwise.
export const sydney: World = {};
export const nextDoor: World = { knobs: { distance: 10 } };
export const fastServer: World = { knobs: { work: 0.5 } };
export const noWork: World = { knobs: { work: 0 } };
export const fastServerNextDoor: World = { knobs: { work: 0.5, distance: 10 } };
export const oneRequest: World = { knobs: { way: 'in one request' } };
export const together: World = { knobs: { way: 'together' } };
export const halfTheMenu: World = { knobs: { dishes: 6 } };
export const twoDishes: World = { knobs: { dishes: 2 } };
