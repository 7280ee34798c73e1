import { claim, numbers, run } from '#/author';
import * as world from './worlds';

const toTheDead = { type: 'dropped', to: 'payments', reason: 'receiver down' } as const;

export default [
  claim.run('everybody-waits', world.withoutBreaker, {
    text: 'Without a breaker, 100 customers wait for an error, and the dead service gets 99 calls.',
    checks: [
      run.counts('failed after a wait', 100),
      run.counts('share', 63),
      run.counts('failed at once', 0),
      run.has(toTheDead, 99),
    ],
  }),
  claim.run('few-wait', world.withBreaker, {
    text: 'With the breaker, only 15 customers wait for an error, and the dead service gets 14 calls.',
    checks: [
      run.counts('failed after a wait', 15),
      run.counts('share', 55),
      run.counts('failed at once', 107),
      run.has(toTheDead, 14),
    ],
  }),
  claim.sweep('flaky-without', {
    text: 'If 40 % of the requests get lost, more than half of the customers can pay, in each of five runs.',
    variant: world.flakyWithout,
    knobs: { breaker: [false] },
    seeds: 5,
    checks: numbers({ share: { atLeast: 51 } }),
  }),
  claim.sweep('flaky-with', {
    text: 'If 40 % of the requests get lost, the breaker lets at most 35 % of the customers pay, in each of five runs.',
    variant: world.flaky,
    knobs: { breaker: [true] },
    seeds: 5,
    checks: numbers({ share: { atMost: 35 } }),
  }),
];
