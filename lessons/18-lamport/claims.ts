import { claim, numbers, run } from '#/author';
import * as world from './worlds';

const inOrder = 'every line stands below its cause';

export default [
  claim.run('paid-before-ordered', world.byClock, {
    text: 'Payment’s clock is 200 ms slow. Sorted by clock, both pizzas are paid for before they are ordered.',
    checks: numbers({ misplaced: 2, effects: 4 }),
  }),
  claim.threshold('more-than-a-message', {
    text: 'Sorted by clock, the log is wrong if Payment’s clock is slow by more than the message delay.',
    knob: 'payment-clock',
    from: -300,
    to: 0,
    step: 10,
    check: run.keeps(inOrder),
    rows: [10, 40, 100, 200].map((latency) => ({
      label: `a message takes ${latency} ms`,
      variant: { knobs: { latency } },
      holdsFrom: -latency,
    })),
  }),
  claim.threshold('fast-is-no-better', {
    text: 'If Payment’s clock is fast by more than the message delay, the pizza is in the oven before it is paid for.',
    knob: 'payment-clock',
    from: 0,
    to: 300,
    step: 10,
    check: run.breaks(inOrder),
    rows: [40, 100].map((latency) => ({
      label: `a message takes ${latency} ms`,
      variant: { knobs: { latency } },
      holdsFrom: latency + 10,
    })),
  }),
  claim.sweep('never-above', {
    text: 'Sorted by Lamport number, no effect stands above its cause, however wrong Payment’s clock is.',
    variant: world.byNumber,
    knobs: { 'payment-clock': [-500, -200, -50, 0, 50, 200, 500], latency: [10, 40, 200] },
    checks: numbers({ misplaced: 0, effects: 4 }),
  }),
  claim.survives('whatever-fails', {
    text: 'Messages get lost, late or copied, and clocks jump. A line still has a larger number than its cause.',
    properties: ['an effect has the larger number'],
    storms: 200,
    seed: 18,
  }),
  claim.run('last-and-first', world.byNumber, {
    text: 'The door opens after everything else, and its line gets number 1.',
    checks: [
      { earlier: { type: 'persisted', node: 'kitchen', nth: 2 }, later: { type: 'persisted', node: 'door' } },
      run.counts('number of door', 1),
      run.counts('below door', 5),
    ],
  }),
];
