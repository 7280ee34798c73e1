import { claim, numbers } from '#/author';
import * as world from './worlds';

const whole = numbers({ broken: 0 });

export default [
  claim.run('paid-not-ordered', world.byClock, {
    text: 'With timestamps from the clocks, the backup as of 1,000 ms has two payments and one order.',
    checks: numbers({ 'saved of payment': 2, 'saved of shop': 1, broken: 1 }),
  }),
  claim.sweep('always-whole', {
    text: 'With hybrid timestamps, no backup has a step without the step before it, however wrong Payment’s clock is.',
    variant: world.hybrid,
    knobs: {
      backup: [460, 600, 640, 700, 940, 1000, 1100, 1140, 1200, 1400],
      'payment-clock': [-500, -200, -50, 0, 50, 200, 500],
    },
    checks: whole,
  }),
  claim.survives('whatever-fails', {
    text: 'Messages get lost, late or copied, and clocks jump. A line still has a later timestamp than its cause.',
    variant: world.hybrid,
    properties: ['an effect has the later timestamp'],
    storms: 200,
    seed: 20,
  }),
  claim.sweep('close-to-the-clock', {
    text: 'If no two clocks are more than 200 ms apart, no timestamp is more than 200 ms ahead of its server’s clock.',
    variant: world.hybrid,
    knobs: { 'payment-clock': [-200, -150, -100, -50, 0, 50, 100, 150, 200] },
    checks: numbers({ ahead: { atMost: 200 } }),
  }),
  claim.run('pulled-ahead', world.withClock(400), {
    text: 'Payment’s clock is 400 ms fast. The kitchen’s clock is right, and its last timestamp is still 360 ms ahead.',
    checks: numbers({ 'time of kitchen': 1540, ahead: 360 }),
  }),
];
