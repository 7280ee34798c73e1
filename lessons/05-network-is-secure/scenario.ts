/** Nora orders over a café's Wi-Fi, and the learner controls the router. At first nothing protects her order. */

import pizzaFlipped from '#/catalogue/orders/scenarios/pizza-flipped';
import { adapt, ms, type World } from '#/course/author';

export default adapt(pizzaFlipped, {
  name: 'network-is-secure',
  title: 'A pizza order through your router',
  summary:
    'Nora orders one pizza over a café’s Wi-Fi, and pays by card. You control the router: it can read her order, change it, or pose as the shop. Messages take 50 ms on each link. The cipher is a toy.',
  nodes: { phone: { label: 'Nora' }, router: { label: 'Your router' }, kitchen: { label: 'Sam' } },
  hint: 'Protect the order, or attack it',
  workload: [{ id: 'nora-orders', at: 10 * ms, node: 'phone', op: { f: 'order', value: 1 } }],
  until: { type: 'completed', op: 'nora-orders' },
  knobs: {
    encrypt: { default: false },
    certificate: { label: 'Check certificate' },
    attack: { default: 'read' },
  },
  results: {
    'as ordered': 'Sam baked 1 pizza, as ordered. You learned nothing.',
    'card read': 'Nora gets her pizza. You have her card number.',
    changed: 'Nora ordered {ordered|pizza|pizzas}. Sam baked {pizzas}.',
    'changed, card read': 'Sam baked {pizzas} pizzas, not {ordered}. You have Nora’s card.',
    stopped: 'Your attack failed. Nora waits for {missing|pizza|pizzas}.',
  },
});

const world = (attack: string, ...on: readonly string[]): World => ({
  knobs: { attack, ...Object.fromEntries(on.map((id) => [id, true])) },
});

export const readEncrypted = world('read', 'encrypt');
export const untouched = world('none', 'encrypt');
export const flipped = world('flip', 'encrypt');
export const flippedAndSealed = world('flip', 'encrypt', 'seal');
export const posed = world('pose', 'encrypt', 'seal');
export const posedAndChecked = world('pose', 'encrypt', 'seal', 'certificate');

export const allOn = world('read', 'encrypt', 'seal', 'certificate');
export const flippedAllOn = world('flip', 'encrypt', 'seal', 'certificate');
export const copied = world('copy', 'encrypt', 'seal', 'certificate');
export const renumbered = world('copy with another number', 'encrypt', 'certificate');

/** Three orders, one after the other: the router reads the first, flips a bit of the second, and poses for the third. */
export const threeOrders = (...on: readonly string[]): World => ({
  ...world('each in turn', ...on),
  workload: [
    { id: 'first-order', at: 10 * ms, node: 'phone', op: { f: 'order', value: 1 } },
    { id: 'second-order', at: 600 * ms, node: 'phone', op: { f: 'order', value: 1 } },
    { id: 'third-order', at: 1200 * ms, node: 'phone', op: { f: 'order', value: 1 } },
  ],
});
