import { claim, run } from '#/author';
import * as world from './worlds';

const agree = run.keeps('replicas agree');

export default [
  claim.run('saved-and-gone', world.offline, {
    text: 'Kim’s phone said that the cheese was saved. In the end both lists agree, and it is gone.',
    checks: [run.answers('kim-adds', 'flour, cheese'), agree, run.counts('gone', 1)],
  }),
  claim.always('agrees-in-every-order', {
    text: 'If every message arrives, both lists are the same in the end, in whatever order things happen.',
    property: 'replicas agree',
    holds: true,
  }),
  claim.sweep('joined-loses-nothing', {
    text: 'If the phones join the lists, nothing is lost, however long Kim’s phone is offline.',
    knobs: { merge: ['siblings'], offline: [0, 1, 2, 4, 6, 8], sam: [0.5, 1, 3, 6] },
    checks: [agree, run.counts('gone', 0)],
  }),
  claim.sweep('agree-after-a-retry', {
    text: 'The lists agree again, however long Kim’s phone is offline.',
    knobs: { offline: [0, 1, 2, 3, 4, 5, 6, 7, 8], retry: [0.2, 1, 2] },
    checks: [agree],
  }),
];
