import { claim, numbers } from '#/author';
import * as world from './worlds';

export default [
  claim.sweep('always-505', {
    text: 'With a fixed or a doubling wait, the phones always need 505 calls, whether the first wait is 100 ms or 200 ms.',
    knobs: { wait: ['fixed', 'exponential'], 'first-wait': [100, 200] },
    checks: numbers({ calls: 505 }),
  }),
  claim.sweep('random', {
    text: 'With random waits, the phones need at most 320 calls, and the last one is back within 2.5 s.',
    variant: world.random,
    knobs: {},
    seeds: 5,
    checks: numbers({ calls: { atMost: 320 }, took: { atMost: 2.5 } }),
  }),
  claim.run('down-fixed', world.downFixed, {
    text: 'If the service is down for 3 s, phones with a fixed wait make 2,005 calls.',
    checks: numbers({ calls: 2_005 }),
  }),
];
