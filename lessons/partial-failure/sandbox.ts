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
  timeoutOf,
} from './conditions';
import scenario, { withOrders } from './scenario';
import { orderTimeline, silenceTimeline } from './timeline';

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
const slowSecond = ['off patience', 'delay monitor B 150ms from 2000ms to 3000ms'];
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
      id: 'patience',
      label: 'Dead after 10 misses',
      off: { knobs: { limit: 3 } },
      attack: [...slowSecond, 'cut monitor B from 3000ms to 3600ms'],
      round: {
        goal: '3 missed answers in a row now mean “dead”. Get B declared dead.',
        start: [...slowSecond, 'cut monitor B from 4300ms to 4900ms'],
        prompt: 'Each fault alone causes at most 2 misses. Drag the cut, so that the misses add up.',
        timeline: silenceTimeline,
        misses: [
          say(
            'Both faults hit the same answers, so the monitor missed too few. Move the cut to one side.',
            run.has(timeoutOf('B'), { atMost: 2 }),
          ),
          say(
            'B answered between your faults, so the count began again. Stuck orders don’t count here. Close the gap.',
            run.has(timeoutOf('B'), { atLeast: 3 }),
          ),
        ],
        breaks: [
          {
            ...say(
              'Late answers and lost answers are the same silence. Together they made 3 in a row, although B was running.',
              isAccused('B'),
            ),
            keyMoment: raisesFalseAlarm,
          },
        ],
        cures: [
          {
            ...say(
              'B answered again long before 10 misses. It got no orders for a while, but it wasn’t restarted.',
              hasStopped,
              run.has({ type: 'crashed' }, 0),
              run.has(timeoutOf('B'), { atMost: 5 }),
            ),
            keyMoment: keyMoment(
              { after: { ...timeoutOf('B'), nth: 3 } },
              'A third answer is missing, but the monitor keeps asking.',
              run.counts('declared', 0),
            ),
          },
        ],
      },
    },
    {
      id: 'readiness',
      label: 'No orders after 2 misses',
      off: { params: { readinessLimit: 10 } },
      attack: ['off readiness', 'crash A from 500ms to 6000ms'],
      round: {
        goal: 'Patience has a price: a silent server now gets orders until it is “dead”.',
        prompt: 'This time, A really crashes. Watch its orders while the monitor counts to 10.',
        harm: [run.counts('stuckOrders', { atLeast: 5 })],
        breaks: [
          {
            ...say(
              'The monitor took 5 s to call A dead, and sent it orders all that time.',
              isFound,
              not(hasFalseAlarm),
            ),
            keyMoment: keyMoment(
              { before: deadVerdict },
              'Server A has long been down, but it still gets orders.',
              run.counts('stuckOrders', { atLeast: 5 }),
            ),
          },
        ],
        cures: [
          {
            ...say(
              'The monitor skipped A after 2 misses, so only {stuckOrders} orders got stuck. “Dead” still took 10 misses.',
              run.inOrder(orderStop, deadVerdict),
              run.counts('stuckOrders', { atLeast: 2 }),
            ),
            keyMoment: stopsOrders,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Only dead servers are declared dead',
    keptIf: not(hasFalseAlarm),
    failures: [
      {
        ...say('Server {falseAlarmServer} was restarted while alive', restartsNeedlessly),
        reaction: lostWork,
      },
      say('Server {falseAlarmServer} was declared dead while alive'),
    ],
  },
  price: {
    text: 'Every order gets through within 0.4 s',
    keptIf: not(anyOf(hasStuckOrder, hasMonitorCrashed)),
    failures: [
      say('Orders stopped while the monitor was down', hasMonitorCrashed),
      say('1 order got stuck', run.counts('stuckOrders', { atMost: 1 })),
      say('{stuckOrders} orders got stuck'),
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
