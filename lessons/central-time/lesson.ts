import { answer, ask, claim, exhibit, option, run } from '#/course/author';
import * as variants from './scenario';

const bothCancelled = run.hasFacts({ storedValues: ['cancelled', 'cancelled'] });
const bothOrdered = run.hasFacts({ storedValues: ['ordered', 'ordered'] });

export const claims = [
  claim.run('nothing-saved', variants.timestampServerUnreachable, {
    text: 'If no server can reach the timestamp server, nothing is saved.',
    checks: [run.has({ type: 'persisted' }, 0), run.endsWith('shop-orders', 'unknown')],
  }),
];

export const quiz = [
  ask.predict('wrong-clock-at-t', 'Three wrong clocks', variants.fastTimestampClock, {
    situation:
      'Both servers get their timestamps from T, and use no commit wait. T’s clock is 200 ms fast, A’s 25 ms fast, and B’s 25 ms slow. Billing cancels at B after the order is done.',
    question: 'What happens?',
    pauseBefore: { type: 'delivered', kind: 'write' },
    section: 'Or get all timestamps from one server',
    hints: ['Which clock stamps the order, and which stamps the cancellation?'],
    reason: 'Timestamps from one server only have to grow. They don’t have to tell the right time.',
    options: [
      option('right', 'Both servers keep “cancelled”.', bothCancelled).because(
        'Both timestamps are 200 ms too high, so they are still in the right order.',
      ),
      option('wrong', 'Both servers keep “ordered”.', bothOrdered)
        .because(
          'Neither A nor B reads its own clock. T stamps both writes, and its error is the same for both.',
        )
        .rightIf('each server uses its own clock', { ...variants.fastTimestampClock, knobs: { error: 25 } }),
      option('error', 'The servers reject T’s timestamps.', run.has({ type: 'completed', outcome: 'failed' }))
        .because('These servers don’t compare T’s time with their own clocks. They compare only timestamps.')
        .neverRight('These servers accept any timestamp from T.'),
    ],
  }),
  ask.breakingPoint('race-with-the-bank', 'Hybrid clocks without a wait', variants.withUpdateDelay, {
    situation:
      'Clocks are hybrid, with no commit wait. Server A’s clock is 25 ms fast, and B’s 25 ms slow. At 31 ms, A stamps “ordered”, and sends B an update. Through the bank, “cancelled” reaches B at 44 ms.',
    question: 'What is the smallest delay of the update at which “cancelled” loses?',
    section: 'A cause outside your system carries no timestamp',
    hints: ['Two paths lead from A to B. Which of them carries the order’s timestamp?'],
    reason:
      'Only the update carries the timestamp, so it must beat the 13 ms through the bank. If it doesn’t, B uses its clock, which is 50 ms behind A’s.',
    label: 'Delay of the update',
    unit: 'ms',
    from: 4,
    to: 80,
    step: 4,
    key: 16,
    mistakes: { 'races against the skew': 50, 'races against one clock’s error': 25 },
    formerlyRight: [12, 20],
    safe: {
      text: 'Both servers keep “cancelled”',
      checks: [bothCancelled],
      because: 'That update arrives first, so B knows which timestamp to beat, however slow its clock is.',
    },
    broken: {
      text: 'Both servers keep “ordered”',
      checks: [bothOrdered],
      because:
        'A shorter delay is enough: the update races against the path through the bank, not against the clocks’ errors.',
    },
  }),
  ask.predict('worse-than-promised', 'Clocks that are worse than promised', variants.commitWaitLargeError, {
    situation:
      'Commit wait is 14 ms, but today A’s clock is 13 ms fast, and B’s is 13 ms slow. B stamps “cancelled” 21 ms after A stamps “ordered”. The later timestamp wins.',
    question: 'What happens?',
    pauseBefore: { type: 'persisted' },
    section: 'The error bound must always be true',
    hints: [
      'How far apart are the two clocks today?',
      'They are 26 ms apart. “Cancelled” arrives only 21 ms after “ordered”.',
      'So “cancelled” gets the earlier timestamp.',
    ],
    reason: 'The wait is only as good as your knowledge of the clocks. If that is wrong, you get no error.',
    options: [
      option('right', 'Both servers keep “cancelled”.', bothCancelled)
        .because(
          'The writes are 21 ms apart, but the clocks 26 ms. So “cancelled” gets the earlier timestamp.',
        )
        .rightIf('the clocks are off by 7 ms', variants.commitWait),
      option('error', 'Billing gets an error.', [
        run.has({ type: 'completed', node: 'bank', outcome: 'failed' }),
      ])
        .because(
          'B doesn’t know that its clock is wrong, so it says “done”. But the clocks are 26 ms apart, and the writes only 21 ms.',
        )
        .neverRight('A server can’t see the error of its own clock.'),
      option('wrong', 'Both servers keep “ordered”.', [
        bothOrdered,
        run.has({ type: 'completed', node: 'bank', outcome: 'ok' }, 1),
      ]).because(
        'The clocks are 26 ms apart, and the writes only 21 ms. Billing hears “done”, but its write has the earlier timestamp.',
      ),
    ],
    twin: {
      difference: 'the wait is 30 ms, and each clock is off by 25 ms',
      variant: variants.longerWaitLargerError,
      changes: ['wait', 'error'],
      situation:
        'Commit wait is 30 ms. Server A’s clock is 25 ms fast, and B’s is 25 ms slow. Billing’s “cancelled” reaches B 37 ms after A has stamped “ordered”. The later timestamp wins.',
      question: 'What does Billing hear?',
      options: [
        option('right', '“Done”, and its write wins', bothCancelled),
        option('error', 'An error about the timestamp', [
          run.has({ type: 'completed', node: 'bank', outcome: 'failed' }),
        ]),
        option('wrong', '“Done”, but its write loses', [
          bothOrdered,
          run.has({ type: 'completed', node: 'bank', outcome: 'ok' }, 1),
        ]),
      ],
      key: 'wrong',
      because:
        'The wait covers one clock’s error, but the two clocks are 50 ms apart. B can’t see that, so it says “done”.',
    },
  }),
  ask.transfer('timestamp-batches', 'Fetching timestamps in batches', {
    situation: 'Today, every write asks one timestamp server, and the write with the highest timestamp wins.',
    question: 'What does this proposal risk?',
    exhibit: exhibit.proposal('Proposal: fewer round trips', [
      'Each database node fetches 1,000 timestamps at a time, and uses them in order for its next writes. The timestamp server never gives out the same number twice.',
      'Any node can still accept a write to any key.',
    ]),
    section: 'Or get all timestamps from one server',
    hints: ['Node A holds 1 to 1,000, and node B holds 1,001 to 2,000. A client writes at B, and then at A.'],
    reason:
      'A timestamp server orders writes only if each write gets its timestamp after the write has begun.',
    options: [
      answer('newer-loses', 'A newer write can lose to an older one.').right(
        'A write at a node with an old batch gets a lower number than a write that has already finished at another node.',
      ),
      answer('ties', 'Two writes can get equal timestamps.').wrong(
        'The batches don’t overlap, so each timestamp is unique. But unique timestamps can still be in the wrong order.',
      ),
      answer('skew', 'A fast clock can make one node’s writes win.').wrong(
        'The nodes still don’t read their own clocks. The order depends on which batch a node holds.',
      ),
      answer('gaps', 'A crash leaves gaps that block later writes.').wrong(
        'A crash does leave unused numbers. But nodes only compare timestamps, so no write waits for a missing number.',
      ),
    ],
  }),
  ask.transfer('commit-wait-setting', 'Choosing a commit wait', {
    situation:
      'Each server stamps a write with its own clock, and waits before it says “done”. Any write that starts after that, however soon, must get a later timestamp.',
    question: 'What is the shortest wait that guarantees it?',
    exhibit: exhibit.config('cluster.yaml', [
      'clock:',
      '  # from true time, fast or slow',
      '  typical_error: 1ms',
      '  max_error: 4ms',
      'round_trip_between_servers: 30ms',
      'commit_wait: ?',
    ]),
    section: 'Wait until every clock has passed the timestamp',
    hints: ['One server’s clock can be fast while another server’s clock is slow.'],
    reason:
      'Commit wait must cover the largest difference between two clocks. That is twice the error bound of one clock.',
    isScale: true,
    options: [
      answer('two', '2 ms').wrong(
        'A wait of 2 ms covers two typical clocks. When the errors are larger, a later write can get an earlier timestamp.',
      ),
      answer('four', '4 ms').wrong(
        'A wait of 4 ms covers one wrong clock. The other clock can be 4 ms off in the opposite direction.',
      ),
      answer('eight', '8 ms').right(
        'One clock can be 4 ms fast and another 4 ms slow. After 8 ms, even the slow clock has reached the timestamp.',
      ),
      answer('thirty', '30 ms').wrong(
        'A wait of 30 ms is safe, but longer than needed. Commit wait sends no message, so the round trip doesn’t matter.',
      ),
    ],
  }),
];
