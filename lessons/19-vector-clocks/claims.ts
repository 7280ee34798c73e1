import { claim, numbers, run } from '#/author';
import * as world from './worlds';

export default [
  claim.run('one-number-loses', world.oneNumber, {
    text: 'With one number, the phones keep sushi. Pizza is gone, although Bob had never seen it.',
    checks: [
      run.ends('ann-chooses', 'ok'),
      run.answers('bob-chooses', 'no plan'),
      run.counts('plans', 1),
      run.counts('gone', 1),
      run.keeps('replicas agree'),
    ],
  }),
  claim.threshold('conflict-until-seen', {
    text: 'If Bob chooses before Ann’s message arrives, the phones keep both plans. If he chooses later, they keep only his.',
    knob: 'gap',
    from: 10,
    to: 300,
    step: 10,
    check: run.counts('plans', 1),
    rows: [
      {
        label: 'A message takes 50 ms',
        variant: { knobs: { version: 'siblings', latency: 50 } },
        holdsFrom: 50,
      },
      { label: 'A message takes 100 ms', variant: world.perPhone, holdsFrom: 100 },
      {
        label: 'A message takes 200 ms',
        variant: { knobs: { version: 'siblings', latency: 200 } },
        holdsFrom: 200,
      },
    ],
  }),
  claim.sweep('one-number-always-one-plan', {
    text: 'With one number, the phones always keep only one plan.',
    knobs: { gap: [10, 50, 90, 110, 300], latency: [50, 100, 200] },
    checks: numbers({ plans: 1 }),
  }),
  claim.run('cem-replaces-both', world.cemDecides, {
    text: 'Cem has seen both plans. His tacos replace them on every phone.',
    checks: [run.answers('cem-chooses', ['pizza', 'sushi']), run.counts('plans', 1), run.counts('gone', 0)],
  }),
];
