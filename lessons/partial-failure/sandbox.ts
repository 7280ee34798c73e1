import {
  allOf,
  anyOf,
  defineSandbox,
  keyMoment,
  ms,
  not,
  now,
  pause,
  resume,
  run,
  say,
  second,
  used,
} from '#/course/author';
import {
  deadVerdict,
  hasFalseAlarm,
  hasMiss,
  hasMonitorCrashed,
  isAccused,
  isFound,
  lateOrders,
  lostWork,
  orderStop,
  raisesFalseAlarm,
  SERVERS,
  stopsOrders,
} from './conditions';
import scenario, { withOrders } from './scenario';
import { orderTimeline } from './timeline';

const restartsLate = now.params({ limit: 10 });
const stopsSoon = now.params({ readinessLimit: 2 });
const hasStuckOrder = run.counts('stuckOrders', { atLeast: 1 });
const hasStopped = run.has(orderStop);
/** The monitor restarts a server only at its first verdict, and not while the learner keeps it paused or down. */
const restartsNeedlessly = anyOf(
  ...SERVERS.map((node) =>
    allOf(isAccused(node), run.inOrder(deadVerdict, { type: 'restarted', node }), not(used(`crash ${node}`))),
  ),
);
const isStuckUnnoticed = [hasStuckOrder, not(hasMiss), not(hasMonitorCrashed)];
const limit = 'the next pause may be longer still';

export default defineSandbox({
  replays: 'fool-the-monitor',
  attack: ['cut monitor B'],
  rules: 'Try to get a living server declared dead now.',
  healthy: 'All three servers answer, so each of them gets two orders per second.',
  scenario: { ...scenario, tryStartUs: 0, playbackUsPerSecond: 800 * ms },
  variant: { ...withOrders, seed: 9, knobs: { ...withOrders.knobs, limit: 10 } },
  slider: 'lost',
  action: { label: 'Pause B', command: pause('B'), endCommand: resume('B') },
  faultDurationUs: 3 * second,
  canResizeFaults: true,
  settleUs: 6500 * ms,
  timeline: orderTimeline,
  switches: [
    {
      id: 'readiness',
      label: 'Stop orders soon',
      off: { params: { readinessLimit: 10 } },
      attack: ['off readiness', 'crash A'],
      isAboutPrice: true,
    },
    {
      id: 'patience',
      label: 'Restart late',
      off: { knobs: { limit: 3 } },
      attack: ['off patience', 'action'],
    },
  ],
  outcomes: [
    {
      when: [restartsNeedlessly],
      text: '{falseAlarmServer} was restarted while alive',
      status: 'violated',
      limit,
      reaction: lostWork,
    },
    {
      when: [hasFalseAlarm],
      text: '{falseAlarmServer} was declared dead while alive',
      status: 'violated',
      limit,
    },
    { when: [hasMonitorCrashed], text: 'The monitor crashed', status: 'uncovered' },
    { when: isStuckUnnoticed, text: 'No restart, but an order got stuck', status: 'uncovered' },
    { when: [not(hasMiss)], text: 'Every answer came in time', status: 'untested' },
    { when: [run.counts('stuckOrders', 1)], text: '1 order got stuck', status: 'degraded' },
    {
      when: [run.counts('stuckOrders', { atLeast: 4 })],
      text: '{stuckOrders} orders got stuck',
      status: 'degraded',
      reaction: lateOrders,
    },
    { when: [hasStuckOrder], text: '{stuckOrders} orders got stuck', status: 'degraded' },
    { when: [hasStopped], text: 'A server went without orders', status: 'degraded' },
    { when: [not(hasStuckOrder)], text: 'No stuck order, no false alarm', status: 'ok' },
  ],
  reasons: [
    {
      ...say(
        'The monitor missed 10 answers in a row. Whatever limit you choose, a silence can last longer.',
        hasFalseAlarm,
        restartsLate,
      ),
      keyMoment: raisesFalseAlarm,
    },
    {
      ...say(
        'With a limit of 3 missed answers, a silence of 1.5 s already counts as a crash.',
        hasFalseAlarm,
      ),
      keyMoment: raisesFalseAlarm,
    },
    say(
      'No living server was restarted. But both fixes need the monitor: while it is down, no orders go out.',
      hasMonitorCrashed,
    ),
    {
      ...say(
        'Both fixes need a missed answer, and there was none. A heartbeat promises nothing about the next order.',
        ...isStuckUnnoticed,
      ),
      keyMoment: keyMoment(
        { after: { type: 'dropped', kind: 'order' } },
        'An order is lost, and the monitor has missed no answer.',
        not(hasMiss),
      ),
    },
    say('The monitor found a real crash, but only after {limit} missed answers.', isFound),
    {
      ...say(
        'After 2 missed answers, the monitor paused a server’s orders, but didn’t restart that server.',
        hasStopped,
      ),
      keyMoment: stopsOrders,
    },
    say(
      'The monitor kept sending orders despite the missed answers, because only “dead” stops them now.',
      run.counts('stuckOrders', { atLeast: 3 }),
      not(stopsSoon),
    ),
    say('No server missed enough answers in a row for the monitor to stop its orders.', hasStuckOrder),
    say('The monitor missed an answer, but never so many in a row that it had to act.', hasMiss),
    say('The fixes act only on missed answers. Try silencing a server for a few seconds.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With both fixes on, get a living server declared dead.',
      when: [hasFalseAlarm, restartsLate, stopsSoon],
      hint: 'Pause B, and drag the end of that pause. How long does the monitor wait?',
      solution: ['action from 0ms to 6000ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Get an order stuck while the monitor runs, and misses no answer.',
      when: isStuckUnnoticed,
      hint: 'Orders travel between the questions. Hit only an order, with a drop or a very short crash.',
      solution: ['drop order 1 monitor>B'],
    },
  ],
});
