import { claim, numbers, run } from '#/author';
import * as world from './worlds';

export default [
  claim.run('too-many', world.forgetful, {
    text: 'The app gets 20 confirmations for 20 orders, and Sam bakes 29 pizzas.',
    checks: [
      run.counts('orders', 20),
      run.counts('pizzas', 29),
      run.has({ type: 'delivered', kind: 'confirmation' }, 20),
    ],
  }),
  claim.run('sent-once', world.sentOnce, {
    text: 'If the app sends each order once, Sam bakes 15 pizzas, and 5 customers get none.',
    checks: numbers({ pizzas: 15, none: 5 }),
  }),
  claim.sweep('always-twenty', {
    text: 'In 100 runs with different losses, a kitchen that remembers always bakes exactly 20 pizzas.',
    knobs: { memory: ['with the work'] },
    seeds: 100,
    checks: numbers({ pizzas: 20, none: 0 }),
  }),
  claim.sweep('always-more', {
    text: 'In 100 runs with different losses, a kitchen that forgets always bakes more than 20 pizzas.',
    knobs: { memory: ['never'] },
    seeds: 100,
    checks: numbers({ pizzas: { atLeast: 21 } }),
  }),
  claim.run('per-order', world.twoThousand, {
    text: 'With 2,000 orders, Sam bakes about 1.4 pizzas per order.',
    checks: numbers({ pizzas: { atLeast: 2700, atMost: 2900 } }),
  }),
];
