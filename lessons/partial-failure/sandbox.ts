import { defineSandbox, ms, not, now, pause, resume, run, say, second } from '#/course/author';
import { hasFalseAlarm, hasMiss, hasMonitorCrashed, isFound, lateOrders, lostWork } from './conditions';
import scenario, { withOrders } from './scenario';
import { orderTimeline } from './timeline';

const restartsLate = now.params({ limit: 10 });
const stopsSoon = now.params({ readinessLimit: 2 });
const hasStuckOrder = run.counts('stuckOrders', { atLeast: 1 });
const hasStopped = run.has({ type: 'persisted', key: 'routing' });
/** Only a server's first verdict restarts it, so a false alarm after a real crash may not. */
const restartsNeedlessly = [hasFalseAlarm, not(isFound)];
const isStuckUnnoticed = [hasStuckOrder, not(hasMiss), not(hasMonitorCrashed)];

export default defineSandbox({
  replays: 'fool-the-monitor',
  attack: ['cut monitor B'],
  rules: 'Try to get a living server restarted now.',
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
    { id: 'readiness', label: 'Stop orders soon', off: { params: { readinessLimit: 10 } } },
    { id: 'patience', label: 'Restart late', off: { knobs: { limit: 3 } } },
  ],
  outcomes: [
    {
      when: restartsNeedlessly,
      text: '{falseAlarmServer} was restarted while alive',
      status: 'violated',
      reaction: lostWork,
    },
    { when: [hasFalseAlarm], text: '{falseAlarmServer} was declared dead while alive', status: 'violated' },
    { when: [run.counts('stuckOrders', 1)], text: '1 order got stuck', status: 'degraded' },
    {
      when: [run.counts('stuckOrders', { atLeast: 4 })],
      text: '{stuckOrders} orders got stuck',
      status: 'degraded',
      reaction: lateOrders,
    },
    { when: [hasStuckOrder], text: '{stuckOrders} orders got stuck', status: 'degraded' },
    { when: [hasMonitorCrashed], text: 'The monitor crashed', status: 'degraded' },
    { when: [hasStopped], text: 'A server was skipped', status: 'degraded' },
    { when: [not(hasStuckOrder)], text: 'No stuck order, no false alarm', status: 'ok' },
  ],
  reasons: [
    say(
      'The monitor missed 10 answers in a row. Whatever limit you choose, a silence can last longer.',
      hasFalseAlarm,
      restartsLate,
    ),
    say('With a limit of 3 missed answers, even a short silence counts as a crash.', hasFalseAlarm),
    say(
      'While the monitor is down, it hands out no orders, and notices nothing.',
      hasMonitorCrashed,
      not(hasStuckOrder),
    ),
    say(
      'The monitor missed no answer. A heartbeat promises nothing about the next request.',
      ...isStuckUnnoticed,
    ),
    say(
      'The monitor found a real crash, but only after {limit} missed answers. Then it restarted that server.',
      isFound,
    ),
    say(
      'A server that missed 2 answers got no orders until it answered. No server was restarted.',
      hasStopped,
    ),
    say(
      'Only “dead” stops a server’s orders now, and no server was declared dead.',
      run.counts('stuckOrders', { atLeast: 3 }),
      not(stopsSoon),
    ),
    say('No silence lasted long enough for the monitor to act.', hasMiss, not(hasMonitorCrashed)),
    say('The monitor missed no answer, so it had no reason to act.', not(hasMiss), not(hasMonitorCrashed)),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With both fixes on, get a living server restarted.',
      when: [...restartsNeedlessly, restartsLate, stopsSoon],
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
