import { claim, run } from '#/author';
import * as world from './worlds';

const lost = run.breaks('no acknowledged write is lost');
const kept = run.keeps('no acknowledged write is lost');

export default [
  claim.run('acknowledged-and-gone', world.bSlow, {
    text: 'B’s clock is 120 ms slow. Ann hears “done” twice, no message is lost, both replicas agree, and “off” is gone.',
    checks: [
      run.ends('ann-turns-it-on', 'ok'),
      run.ends('ann-turns-it-off', 'ok'),
      {
        earlier: { type: 'completed', op: 'ann-turns-it-on' },
        later: { type: 'invoked', op: 'ann-turns-it-off' },
      },
      run.has({ type: 'dropped' }, 0),
      run.answers('bob-looks', 'on'),
      run.keeps('replicas agree'),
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
    checks: [kept, run.answers('bob-looks', 'off')],
  }),
  claim.run('wrong-together', world.bothSlow, {
    text: 'If both clocks are 120 ms slow, “off” is kept.',
    checks: [kept, run.answers('bob-looks', 'off')],
  }),
];
