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
/** The spec doesn't yet count an order that was lost just before the end. */
const hasStuckOrder = anyOf(
  run.counts('stuckOrders', { atLeast: 1 }),
  run.has({ type: 'dropped', kind: 'order' }),
);
const hasStopped = run.has(orderStop);
/** The monitor restarts a server only at its first verdict, and not while the learner keeps it paused or down. */
const restartsNeedlessly = anyOf(
  ...SERVERS.map((node) =>
    allOf(isAccused(node), run.inOrder(deadVerdict, { type: 'restarted', node }), not(used(`crash ${node}`))),
  ),
);
const isStuckUnnoticed = [hasStuckOrder, not(hasMiss), not(hasMonitorCrashed)];
const STUCK = 'During a fault, orders can get stuck.';

/** Returns a reason for each way in which the orders can fare beside a false alarm. */
const explainFalseAlarm = (text: string, ...when: Parameters<typeof allOf>) =>
  [
    say(`${text} Only a running monitor sends orders.`, hasFalseAlarm, hasMonitorCrashed, ...when),
    say(`${text} ${STUCK}`, hasFalseAlarm, hasStuckOrder, ...when),
    say(text, hasFalseAlarm, ...when),
  ].map((reason) => ({ ...reason, keyMoment: raisesFalseAlarm }));

export default defineSandbox({
  replays: 'fool-the-monitor',
  attack: ['cut monitor B'],
  rules: 'Try to get a running server declared dead.',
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
  guarantee: {
    text: 'Only dead servers are declared dead',
    keptIf: not(hasFalseAlarm),
    failures: [
      { ...say('{falseAlarmServer} was restarted while alive', restartsNeedlessly), reaction: lostWork },
      say('{falseAlarmServer} was declared dead while alive'),
    ],
  },
  price: {
    text: 'Every order gets through within 0.4 s',
    keptIf: not(anyOf(hasStuckOrder, hasMonitorCrashed)),
    failures: [
      say('Orders stopped while the monitor was down', hasMonitorCrashed),
      say('1 order was late or lost', run.counts('stuckOrders', { atMost: 1 })),
      say('{stuckOrders} orders were late or lost'),
    ],
  },
  reasons: [
    ...explainFalseAlarm(
      'The monitor missed 10 answers in a row. A silence can be longer than any limit.',
      restartsLate,
    ),
    ...explainFalseAlarm('With a limit of 3 missed answers, 1.5 s of silence counts as a crash.'),
    say(
      'No running server was restarted. But while the monitor is down, no orders go out.',
      hasMonitorCrashed,
    ),
    {
      ...say(
        'The monitor acts on a missed answer, and there was none. A heartbeat promises nothing about the next order.',
        ...isStuckUnnoticed,
      ),
      keyMoment: keyMoment(
        { after: { type: 'dropped', kind: 'order' } },
        'An order is lost, and the monitor has missed no answer.',
        not(hasMiss),
      ),
    },
    say(`The monitor found a real crash after {limit} missed answers. ${STUCK}`, isFound),
    ...[
      say(
        `The monitor skipped a server after 2 missed answers, but didn’t restart it. ${STUCK}`,
        hasStopped,
        hasStuckOrder,
      ),
      say('The monitor skipped a server after 2 missed answers, but didn’t restart it.', hasStopped),
    ].map((reason) => ({ ...reason, keyMoment: stopsOrders })),
    say(
      'The monitor kept sending orders despite the missed answers, because only “dead” stops them now.',
      run.counts('stuckOrders', { atLeast: 3 }),
      not(stopsSoon),
    ),
    say('No server missed enough answers in a row for the monitor to stop its orders.', hasStuckOrder),
    say('The monitor missed an answer, but never so many in a row that it had to act.', hasMiss),
    say('The monitor acts only on missed answers. Try silencing a server for a few seconds.'),
  ],
});
