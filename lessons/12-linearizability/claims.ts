import { claim, run } from '#/author';
import * as world from './worlds';

export default [
  claim.run('stale', world.ownCopy, {
    text: 'Bob starts after Alice’s write of 1 has ended, and he reads 0. The run is not linearizable.',
    checks: [
      { earlier: { type: 'completed', op: 'alice-writes' }, later: { type: 'invoked', op: 'bob-reads' } },
      run.ends('alice-writes', 'ok'),
      run.answers('bob-reads', 0),
      run.counts('stale', 1),
      run.breaks('linearizable'),
    ],
  }),
  claim.judged('beside', {
    text: 'While a write is running, one read may return the old value and another the new one.',
    subject: world.besideAWrite,
    verdicts: { linearizable: 'ok' },
  }),
  claim.judged('new-then-old', {
    text: 'After one read has returned the new value, no later read may return the old one.',
    subject: world.newThenOld,
    verdicts: { linearizable: 'violated' },
  }),
  claim.judged('unanswered', {
    text: 'A write that never got an answer may take effect at any later time.',
    subject: world.unanswered,
    verdicts: { linearizable: 'ok' },
  }),
  claim.always('leader-reads-are-linearizable', {
    text: 'If B asks A before it answers, every possible run is linearizable.',
    property: 'linearizable',
    holds: true,
    params: { policy: 'leader' },
  }),
  claim.always('own-copy-is-not', {
    text: 'If B answers from its own copy, some orders of events are not linearizable.',
    property: 'linearizable',
    holds: false,
    params: { policy: 'available' },
  }),
];
