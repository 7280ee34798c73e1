import { claim, run } from '#/author';
import * as world from './worlds';

const cancelled = { observed: 'A cancelled, B cancelled' };
const ordered = { observed: 'A ordered, B ordered' };

export default [
  claim.run('unpaid', world.byClock, {
    text: 'The order is cancelled after the shop has heard “done”, and still both servers keep “ordered”.',
    checks: [
      ordered,
      { earlier: { type: 'completed', op: 'shop-orders' }, later: { type: 'invoked', node: 'bank' } },
    ],
  }),
  claim.run('hybrid-is-blind', world.hybrid, {
    text: 'With hybrid timestamps, both servers still keep “ordered”.',
    checks: [ordered],
  }),
  claim.sweep('twice-the-error', {
    text: 'If no clock is off by more than 7 ms, a wait of 14 ms is always enough to keep “cancelled”.',
    variant: world.waits,
    knobs: { error: [0, 1, 2, 3, 4, 5, 6, 7], news: [1, 40, 100] },
    checks: [cancelled],
  }),
  claim.threshold('how-long', {
    text: '“Cancelled” arrives 7 ms after “ordered”, plus the wait. That must be at least as long as the clocks are apart.',
    knob: 'wait',
    from: 0,
    to: 40,
    step: 1,
    check: cancelled,
    rows: [5, 7, 10, 20].map((error) => ({
      label: `clocks are ${2 * error} ms apart`,
      variant: world.withError(error),
      holdsFrom: 2 * error - 7,
    })),
  }),
  claim.sweep('one-clock', {
    text: 'If all timestamps come from one server, both servers keep “cancelled”, however wrong the other clocks are.',
    variant: world.asks,
    knobs: { error: [0, 7, 20, 30], distance: [1, 20, 50] },
    checks: [cancelled],
  }),
  claim.run('nothing-saved', world.cutOff, {
    text: 'If no server can reach the timestamp server, nothing is saved.',
    checks: [run.has({ type: 'persisted' }, 0), run.ends('shop-orders', 'unknown')],
  }),
];
