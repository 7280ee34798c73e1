import { claim, numbers, run } from '#/author';
import * as world from './worlds';

export default [
  claim.run('green', world.green, {
    text: 'No customer sees an error, and answers are fast. At least 5 customers have paid and get no parcel.',
    checks: [
      run.keeps('nobody sees an error'),
      run.keeps('answers are fast'),
      run.counts('missing', { atLeast: 5 }),
    ],
  }),
  claim.run('red', world.paymentsDown, {
    text: 'Payments is down. Customers see errors, and this shop still keeps every promise.',
    checks: numbers({ errors: { atLeast: 5 }, survived: 1 }),
  }),
  claim.sweep('every-seed', {
    text: 'In 10 runs with other losses, the dashboard is green each time, and parcels are missing each time.',
    knobs: { outbox: [false] },
    seeds: 10,
    checks: [run.keeps('nobody sees an error'), run.counts('missing', { atLeast: 1 })],
  }),
];
