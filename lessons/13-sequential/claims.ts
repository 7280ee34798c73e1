import { claim, run } from '#/author';
import * as world from './worlds';

const oneOrder = 'all screens show one order';

export default [
  claim.run('two-winners', world.nobody, {
    text: 'Ben presses 10 ms after Ann, and each screen shows its own player first.',
    checks: [
      world.first('Oslo', 'Ann'),
      world.first('Lisbon', 'Ben'),
      run.counts('winners', 2),
      run.breaks(oneOrder),
    ],
  }),
  claim.threshold('gap', {
    text: 'If nobody sets the order, the screens agree only if Ben presses after Ann’s buzz has reached Lisbon.',
    knob: 'gap',
    from: 0,
    to: 100,
    step: 5,
    check: run.keeps(oneOrder),
    rows: [
      { label: 'Messages take 12 ms', variant: { knobs: { latency: 12 } }, holdsFrom: 15 },
      { label: 'Messages take 32 ms', variant: { knobs: { latency: 32 } }, holdsFrom: 35 },
      { label: 'Messages take 72 ms', variant: { knobs: { latency: 72 } }, holdsFrom: 75 },
    ],
  }),
  claim.always('one-order', {
    text: 'If Lisbon sets the order, both screens show the same order in every possible run of this small world.',
    property: oneOrder,
    holds: true,
    params: { order: 'by the last' },
  }),
  claim.always('no-order', {
    text: 'If nobody sets the order, the screens differ in some runs.',
    property: oneOrder,
    holds: false,
    params: { order: 'as it arrives' },
  }),
  claim.judged('late', {
    text: 'A late screen is allowed by sequential consistency, but not by linearizability.',
    subject: world.late,
    verdicts: { sequential: 'ok', linearizable: 'violated' },
  }),
  claim.run('waits', world.lisbon, {
    text: 'Ann waits 60 ms until she sees her own name.',
    checks: [run.counts('waited', 60), world.first('Oslo', 'Ben'), world.first('Lisbon', 'Ben')],
  }),
];
