import { claim } from '#/author';
import * as world from './worlds';

const lost = { property: 'no acknowledged write is lost', holds: false } as const;
const kept = { property: 'no acknowledged write is lost', holds: true } as const;

export default [
  claim.run('acknowledged-and-gone', world.bSlow, {
    text: 'B’s clock is 120 ms slow. Ann hears “done” twice, no message is lost, both replicas agree, and “off” is gone.',
    checks: [
      { operation: 'ann-turns-it-on', ended: 'ok' },
      { operation: 'ann-turns-it-off', ended: 'ok' },
      {
        earlier: { type: 'completed', op: 'ann-turns-it-on' },
        later: { type: 'invoked', op: 'ann-turns-it-off' },
      },
      { count: { type: 'dropped' }, is: 0 },
      { operation: 'bob-looks', saw: 'on' },
      { property: 'replicas agree', holds: true },
      lost,
    ],
  }),
  claim.threshold('skew-against-gap', {
    text: '“Off” is lost exactly when B’s clock is behind A’s by more than the time between the two writes.',
    knob: 'b-clock',
    from: -300,
    to: 300,
    step: 10,
    check: kept,
    rows: [
      { label: '60 ms apart', variant: world.withGap(world.right, 60), holdsFrom: -60 },
      { label: '150 ms apart', variant: world.withGap(world.right, 150), holdsFrom: -150 },
      { label: '250 ms apart', variant: world.withGap(world.right, 250), holdsFrom: -250 },
      { label: '60 ms apart, A 120 ms fast', variant: world.aFast, holdsFrom: 60 },
      { label: '60 ms apart, A 120 ms slow', variant: { knobs: { 'a-clock': -120 } }, holdsFrom: -180 },
    ],
  }),
  claim.run('ahead-is-harmless-here', world.bFast, {
    text: 'If B’s clock is 120 ms fast, “off” is kept.',
    checks: [kept, { operation: 'bob-looks', saw: 'off' }],
  }),
  claim.run('wrong-together', world.bothSlow, {
    text: 'If both clocks are 120 ms slow, “off” is kept.',
    checks: [kept, { operation: 'bob-looks', saw: 'off' }],
  }),
];
