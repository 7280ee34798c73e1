import { ask, option, run } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'A read from B’s own copy', world.ownCopy, {
  question:
    'At 30 ms, Alice hears that 1 is written. At 40 ms, Bob asks B, which answers from its own copy. What does Bob read?',
  hints: [
    'Which replica told Alice that the write is done?',
    'A answers Alice first. Its update to B takes 80 ms.',
    'The update leaves A at 20 ms and arrives at 100 ms. Bob’s read reaches B at 50 ms.',
  ],
  reason: 'A read is stale if it returns an old value after a newer write has ended.',
  options: [
    option('new', 'He reads 1. The write is done.', [run.answers('bob-reads', 1)])
      .because('The write is done at A. The update hasn’t reached B yet.', 'M24')
      .rightIf('B asks A before it answers', world.throughA),
    option('old', 'He reads 0. B doesn’t have the update yet.', [run.answers('bob-reads', 0)]).because(
      'B answers from its own copy, and the update is still on its way.',
    ),
    option('refused', 'An error. B knows that its copy is old.', [run.ends('bob-reads', 'failed')])
      .because('B can’t know that. It has never heard of the write.', 'M24')
      .rightIf('B must ask A, and the link between them is cut', world.cutOff),
  ],
});

export default [
  ask.linearizationPoints('fit', 'A moment for each operation', {
    question:
      'The value is 0 at first. Choose a moment for each operation, so that a single copy would have given the same answers.',
    hints: [
      'Start with bars that don’t overlap. Their order is fixed.',
      'A read comes after the write whose value it returns, and before the next write.',
      'Put Carol’s read before the second write, and Bob’s read after it.',
    ],
    subject: world.pointsFit,
    expects: 'points',
    reason:
      'A bar shows when an operation can take effect. An operation that starts first can still come last.',
    decoys: [
      { order: [1, 3, 4, 2], because: 'In this order, Bob reads 2 before anybody has written it.' },
      { order: [1, 2, 3, 4], because: 'In this order, Carol reads 1 although the value is already 2.' },
    ],
  }),
  ask.linearizationPoints('none', 'One read after another', {
    question:
      'Now Bob’s read ends before Carol’s read starts. Can you still choose a moment for each operation?',
    hints: [
      'Compare the two reads. Their bars don’t overlap.',
      'Bob’s read must come after the second write. Carol’s must come before it.',
      'Bob’s bar ends at 46, and Carol’s starts at 54. The second write would have to be before 46 and after 54.',
    ],
    subject: world.noPoints,
    expects: 'none',
    reason: 'After one read has returned the new value, no later read may return the old one.',
    decoys: [
      { order: [1, 3, 4, 2], because: 'In this order, Bob reads 2 before anybody has written it.' },
      { order: [1, 2, 3, 4], because: 'In this order, Carol reads 1 after 2 was written.' },
    ],
  }),
  ask.staleReads('behind', 'Finding stale reads', {
    question:
      'Which of these reads are stale? A read is stale if a newer write had ended before the read started.',
    hints: [
      'For each read, find the write whose value it returned. Which writes came later?',
      'A newer write counts only if it ended before the read started.',
      'The write of 2 ends at 40, and the write of 3 ends at 64. Which reads start later and return something older?',
    ],
    subject: world.whoIsBehind,
    expects: [6],
    reason: 'A read that overlaps a write may miss it. A read that starts after the write has ended may not.',
    notes: [
      {
        read: 4,
        because: 'It started at 34, while the write of 2 was still running. So it may return 1.',
        misconception: 'M24',
      },
      { read: 7, because: 'It started at 60, before the write of 3 ended at 64. So it may return 2.' },
    ],
  }),
  ask.linearizationPoints('no-answer', 'A write without an answer', {
    question:
      'Alice wrote 1 and never got an answer. Two reads return 0, and a later read returns 1. Can you choose a moment for each operation?',
    hints: [
      'Alice’s bar has no end. When can her write take effect?',
      'It can take effect at any time after it started, or never. But here somebody has read the 1.',
      'The reads of 0 end by 34, and the read of 1 starts at 40. Put the write in between.',
    ],
    subject: world.unanswered,
    expects: 'points',
    reason: 'A write without an answer may take effect much later, or never.',
    decoys: [
      { order: [1, 2, 3, 4], because: 'If the write takes effect first, both reads of 0 are wrong.' },
      {
        order: [2, 3, 4],
        because: 'If the write never takes effect, nobody can read 1.',
        misconception: 'M1',
      },
    ],
  }),
];
