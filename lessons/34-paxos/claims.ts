import { claim, run } from '#/author';
import * as world from './worlds';

export default [
  claim.always('three-attempts', {
    text: 'In every possible order of events in three attempts, only one name wins.',
    property: 'one value is chosen',
    holds: true,
  }),
  claim.always('no-promise', {
    text: 'If the storage servers answer but don’t keep their promise, two attempts are enough to sell the seat twice.',
    property: 'one value is chosen',
    holds: false,
    params: { mutant: 'promises-nothing', maxNumber: 2 },
  }),
  claim.run('sold-twice', world.withoutAsking, {
    text: 'If nobody asks first, Ann and Bob are both told that the seat is theirs.',
    checks: [run.answers('ann-books', 'Ann'), run.answers('bob-books', 'Bob')],
  }),
  claim.sweep('for-ever', {
    text: 'If Bob’s server starts 110 to 140 ms after Ann’s, nobody gets the seat in 10 s.',
    knobs: { crashes: [false], 'bob-starts': [110, 120, 130, 140] },
    checks: [{ observed: 'nothing' }],
  }),
  claim.sweep('random-waits', {
    text: 'With random waits of up to 200 ms, the seat was sold in each of 100 runs.',
    knobs: { crashes: [false], 'bob-starts': [110, 120, 130, 140], wait: [200] },
    seeds: 25,
    checks: [run.has({ type: 'completed', outcome: 'ok' }, 2)],
  }),
];
