import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

const stamp = (time: number, count: number) =>
  numbers({ 'time of payment': time, 'count of payment': count });
/** How many lines of Shop, Payment and the kitchen are in the backup. */
const saved = (shop: number, payment: number, kitchen: number) =>
  numbers({ 'saved of shop': shop, 'saved of payment': payment, 'saved of kitchen': kitchen });

export const bet = ask.predict('bet', 'A hybrid timestamp on a slow clock', world.hybrid, {
  question:
    'Timestamps are hybrid. Pizza 2 is ordered at 1,100 ms, and the message to Payment says so. Payment’s slow clock shows 940 ms. Which timestamp does “pizza 2 paid” get?',
  hints: [
    'What does Payment know about the time?',
    'It knows two times: the one on its own clock, and the one in the message.',
    'The line must come after the order. The larger time is 1,100 ms.',
  ],
  reason: 'A hybrid clock takes the largest time it knows. If that isn’t new, it adds a counter.',
  options: [
    option('own', '940 ms, because that is what its clock shows', stamp(940, 0))
      .because('Then the payment would stand before its order again. A hybrid clock prevents that.', 'M6')
      .rightIf('timestamps come from the clocks', world.byClock),
    option('true', '1,140 ms, the right time', stamp(1140, 0))
      .because('Payment can’t know the right time. It knows its own clock and the message.', 'M47')
      .rightIf('Payment’s clock is right', world.clocksAreRight),
    option('larger', '1,100 ms, plus a counter', stamp(1100, 1)).because(
      'It takes the larger time and counts, so the payment comes right after its order.',
    ),
  ],
});

export default [
  ask.fillClocks('clocks', 'Filling in hybrid timestamps', {
    question:
      'The pizza shop gave timestamps only to log lines. A full hybrid clock also gives them to sending and receiving. Fill in the missing timestamps.',
    hints: [
      'Take the largest time: on the node’s own clock, in its last timestamp, or in the message.',
      'If that time is new to the node and not from the message, the counter is 0. Otherwise, count on.',
      'b1 hears of 100, and its own clock shows 80. So b1 is 100 with counter 1.',
    ],
    reason: 'As soon as B’s clock has passed 100, B uses its clock again, and the counter goes back to 0.',
    clock: 'hlc',
    nodes: ['A', 'B'],
    events: [
      { id: 'a1', node: 'A', kind: 'send', message: 'm', wallMs: 100 },
      { id: 'b1', node: 'B', kind: 'receive', message: 'm', wallMs: 80 },
      { id: 'b2', node: 'B', kind: 'local', wallMs: 90 },
      { id: 'b3', node: 'B', kind: 'send', message: 'n', wallMs: 120 },
      { id: 'a2', node: 'A', kind: 'receive', message: 'n', wallMs: 150 },
    ],
    given: ['a1'],
    worked: [
      [100, 0],
      [100, 1],
      [100, 2],
      [120, 0],
      [150, 0],
    ],
  }),
  ask.predict('fast-clock', 'A backup with a fast clock', world.asOf(700, world.withClock(200, 'clock')), {
    question:
      'Timestamps come from the clocks again, and Payment’s clock is 200 ms fast. What does a backup as of 700 ms say about pizza 1?',
    hints: [
      'The pizza is ordered at 600 ms, paid at 640 ms, and in the oven at 680 ms.',
      'Which of these lines gets the wrong timestamp?',
      'Payment’s clock shows 840 ms. That is too late for the backup.',
    ],
    reason: 'A slow clock puts effects into the backup without their cause. A fast clock leaves causes out.',
    options: [
      option('all', 'Ordered, paid and in the oven', saved(1, 1, 1))
        .because('All of that has happened by 700 ms. But Payment’s line says 840 ms.', 'M6')
        .rightIf('Payment’s clock is right', world.asOf(700, world.withClock(0, 'clock'))),
      option('ordered', 'Only ordered', saved(1, 0, 0))
        .because('The kitchen’s clock is right, so its line has 680 ms and is in the backup.')
        .rightIf('timestamps are hybrid', world.asOf(700, world.withClock(200))),
      option('unpaid', 'Ordered and in the oven, but not paid', saved(1, 0, 1)).because(
        'Payment’s line has the timestamp 840 ms. So the backup has the effect without its cause.',
      ),
    ],
  }),
  ask.tune('right-moment', 'The moment for a backup', world.byClock, {
    question:
      'Timestamps come from the clocks, and Payment’s clock is 200 ms slow. Take a backup in which pizza 2 is ordered and paid, but not in the oven.',
    hints: [
      'Look at the timestamps of the three lines about pizza 2.',
      'They are 940, 1,100 and 1,180 ms.',
      'The backup must have the order, at 1,100 ms, but not the oven, at 1,180 ms.',
    ],
    knobs: ['backup'],
    must: {
      'pizza 2 is ordered': run.counts('saved of shop', 2),
      'pizza 2 isn’t in the oven': run.counts('saved of kitchen', 1),
    },
    solution: { backup: 1140 },
    decoys: [
      { knobs: { backup: 960 }, because: 'The payment is there, but its order isn’t.', misconception: 'M6' },
      { knobs: { backup: 1200 }, because: 'Now pizza 2 is in the oven, too.' },
    ],
    reason: 'You can find a good moment if you know every cause. A hybrid clock makes every moment good.',
  }),
];
