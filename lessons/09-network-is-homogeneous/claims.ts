import { claim, numbers, run } from '#/author';
import * as world from './worlds';

export default [
  claim.run('half-a-second', world.halfASecond, {
    text: 'With 500 ms for all, there are 9 false alarms, and the office notices the crash after 500 ms.',
    checks: numbers({ alarms: 9, noticed: 500 }),
  }),
  claim.threshold('false-until', {
    text: 'With one timeout for all apps, false alarms stop only if it is longer than 600 ms.',
    knob: 'timeout',
    from: 10,
    to: 1000,
    step: 10,
    check: run.counts('alarms', 0),
    rows: [{ label: 'One timeout for all', variant: {}, holdsFrom: 610 }],
  }),
  claim.threshold('late-from', {
    text: 'From 60 ms on, the office notices the crash too late.',
    knob: 'timeout',
    from: 10,
    to: 100,
    step: 10,
    check: run.breaks('a crash is noticed within 50 ms'),
    rows: [{ label: 'One timeout for all', variant: {}, holdsFrom: 60 }],
  }),
  claim.run('measured', world.measured, {
    text: 'If each app measures its link, there is no false alarm, and the office notices the crash after 14 ms.',
    checks: numbers({ alarms: 0, noticed: 14 }),
  }),
  claim.run('fooled', world.confirmationLost, {
    text: 'If one confirmation gets lost, an app that measures its link reports a failure too.',
    checks: numbers({ alarms: 1 }),
  }),
];
