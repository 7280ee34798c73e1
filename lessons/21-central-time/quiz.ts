import { ask, option, run } from '#/author';
import * as world from './worlds';

const cancelled = { observed: 'A cancelled, B cancelled' };
const ordered = { observed: 'A ordered, B ordered' };

export const bet = ask.predict('bet', 'A message without a timestamp', world.hybrid, {
  question:
    'Now the servers use hybrid timestamps, and don’t wait. The bank is another company, and its message to the billing service carries no timestamp. Which value do the servers keep?',
  hints: [
    'What does B know when the order is cancelled?',
    'A hybrid clock only jumps ahead if a message brings a later timestamp.',
    'B has heard of no later timestamp. So it uses its own slow clock.',
  ],
  reason: 'A hybrid clock sees only causes that a message with a timestamp has brought.',
  options: [
    option('causes', '“Cancelled”, because hybrid clocks put causes first', [cancelled])
      .because('They do that only if a message brings the timestamp. The bank’s message doesn’t.', 'M48')
      .rightIf('A’s update reaches B before the order is cancelled', world.heardInTime),
    option('later', '“Cancelled”, because it was saved 7 ms later', [cancelled])
      .because('The two clocks are 14 ms apart. 7 ms don’t make up for that.', 'M6')
      .rightIf('the clocks are off by only 2 ms', world.withError(2, world.hybrid)),
    option('ordered', '“Ordered”', [ordered]).because(
      'B knows of no later timestamp. It uses its slow clock, just as before.',
    ),
  ],
});

export default [
  ask.predict(
    'worse-than-promised',
    'Clocks that are worse than promised',
    world.withError(20, world.waits),
    {
      question:
        'The servers wait for 14 ms, because no clock should be off by more than 7 ms. Today the clocks are off by 20 ms. What happens?',
      hints: [
        'How far apart are the two clocks today?',
        'They are 40 ms apart. “Cancelled” arrives only 21 ms after “ordered”.',
        'So “cancelled” gets the earlier timestamp.',
      ],
      reason: 'The wait is only as good as your knowledge of the clocks. If that is wrong, you get no error.',
      options: [
        option('right', 'The servers keep “cancelled”, because they have waited', [cancelled])
          .because('They have waited for 14 ms. But the clocks are 40 ms apart.', 'M6')
          .rightIf('the clocks are off by 7 ms', world.waits),
        option('error', 'The billing service gets an error', [
          run.has({ type: 'completed', node: 'bank', outcome: 'failed' }),
        ])
          .because('B doesn’t know that its clock is wrong, so it says “done”.')
          .neverRight('A server can’t see the error of its own clock.'),
        option('wrong', 'The servers keep “ordered”, and nobody gets an error', [
          ordered,
          run.has({ type: 'completed', node: 'bank', outcome: 'ok' }, 1),
        ]).because('Both saves are done. The later one is gone.'),
      ],
    },
  ),
  ask.predict('server-unreachable', 'The timestamp server is cut off', world.cutOff, {
    question:
      'The servers ask for every timestamp. Now the network to the timestamp server is cut, and the shop saves “ordered” at A. What happens?',
    hints: [
      'What does A need before it can save the order?',
      'A may not use its own clock. That clock can be wrong.',
      'A waits for a timestamp that never comes.',
    ],
    reason: 'If all timestamps come from one place, no write can do without it.',
    options: [
      option('own-clock', 'A uses its own clock, and says “done”', [run.ends('shop-orders', 'ok')])
        .because('Then two clocks would be in use again, and the newer write could get lost.')
        .rightIf('each server uses its own clock', world.byClock),
      option('silence', 'A saves nothing, and the shop gets no answer', [
        run.ends('shop-orders', 'unknown'),
        run.has({ type: 'persisted' }, 0),
      ]).because('A can’t save the order without a timestamp.'),
    ],
  }),
  ask.tune('good-clocks', 'Fast saves with good clocks', world.withError(5, world.asks), {
    question: 'Your clocks are off by at most 5 ms. Get the order cancelled, with no save longer than 20 ms.',
    hints: [
      'You can wait, or you can ask. Which of them is quicker here?',
      'Asking takes 40 ms. The two clocks are only 10 ms apart.',
      'Use the clocks, and wait for 10 ms.',
    ],
    knobs: ['stamps', 'wait'],
    must: {
      'both servers keep “cancelled”': cancelled,
      'no save takes longer than 20 ms': run.counts('took', { atMost: 20 }),
    },
    solution: { stamps: 'wall clock', wait: 10 },
    decoys: [
      {
        knobs: { stamps: 'wall clock', wait: 0 },
        because: 'That is quick, but the clocks are 10 ms apart.',
        misconception: 'M6',
      },
      {
        knobs: { stamps: 'wall clock', wait: 20 },
        because: 'The order is cancelled, but you wait longer than you need to.',
      },
    ],
    reason: 'With good clocks, waiting is quicker than asking.',
  }),
];
