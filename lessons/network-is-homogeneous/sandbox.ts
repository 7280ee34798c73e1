import { anyOf, defineSandbox, ms, not, now, run, say, second, set, withoutNodes } from '#/course/author';
import { falseAlarm, hasAlarm, hasCrash, hasLoss } from './conditions';
import scenario, { TIMEOUT_CHANGES } from './scenario';
import { createTimeline, timeoutOf } from './timeline';

const APPS = ['office', 'ferry'];
const measures = now.params({ timeoutMode: 'adaptive' });
const hasMargin = now.params(TIMEOUT_CHANGES.margin);
const hasTimeout = anyOf(run.has(timeoutOf(1)), run.has(timeoutOf(2)));
const isLate = (order: number) =>
  anyOf(
    ...APPS.map((node) =>
      run.inOrder({ ...timeoutOf(order), node }, { type: 'delivered', to: node, contains: order }),
    ),
  );
const hasAppCrashed = anyOf(...APPS.map((node) => run.has({ type: 'crashed', node })));
const officeNoticesCrash = [not(hasAlarm), run.counts('detectionMs', { atLeast: 1 })];

/** The fastest and the slowest link. Each app measures its first order, and new faults meet its second. */
export default defineSandbox({
  replays: 'fail-without-a-fault',
  attack: ['slider 300'],
  rules: 'Try to cause a false alarm now.',
  healthy: 'All is well: each app measures its first answer, and sets its own timeout for the second.',
  scenario: { ...withoutNodes(scenario, 'train'), actions: [] },
  variant: {
    knobs: { 'ferry-delay': 150, 'timeout-mode': 'adaptive' },
    params: { orders: 2, intervalUs: 1100 * ms, ...TIMEOUT_CHANGES.margin },
  },
  slider: 'ferry-delay',
  action: { label: 'Slow Sam', command: set('workUs', 300 * ms), endCommand: set('workUs', 0) },
  moments: [{ id: 'measured', label: 'after the first order', atUs: 1100 * ms }],
  timeline: createTimeline({ office: 'Office', kitchen: 'Sam', ferry: 'Ferry' }, [1, 2], 2200 * ms),
  settleUs: 9 * second,
  switches: [
    { id: 'measure', label: 'Measure each link', off: { knobs: { 'timeout-mode': 'fixed' } } },
    { id: 'margin', label: 'Add 400 ms to that', off: { params: { timeoutMarginUs: 0 } } },
  ],
  outcomes: [
    { ...falseAlarm, status: 'violated' },
    { when: [hasTimeout], text: '“Order failed” is true', status: 'degraded' },
    { when: [hasAppCrashed], text: 'No alarm, but an app crashed', status: 'degraded' },
    { when: [not(hasTimeout)], text: 'Every answer came in time', status: 'ok' },
  ],
  reasons: [
    say(
      'Both apps wait a fixed 500 ms, whatever their link, and an answer took longer.',
      anyOf(isLate(1), isLate(2)),
      not(measures),
    ),
    say('An app that has measured nothing yet waits 1 s, and its first answer took longer.', isLate(1)),
    say(
      'An answer was suddenly much slower, and even 400 ms extra didn’t cover that. An app knows only the past.',
      isLate(2),
      hasMargin,
      not(hasAppCrashed),
    ),
    say(
      'An answer was suddenly slower, and the measured timeout left too little room for that.',
      isLate(2),
      not(hasAppCrashed),
    ),
    say(
      'Sam’s answer was lost. No timeout can tell that from a crash.',
      hasAlarm,
      run.has({ type: 'dropped', kind: 'confirmation' }),
    ),
    say(
      'Sam was down, and the office reported that after {detectionMs} ms. Its answers normally take about 10 ms.',
      ...officeNoticesCrash,
    ),
    say(
      'An order never reached Sam. A timeout can report that, but it can’t prevent it.',
      not(hasAlarm),
      hasTimeout,
      run.has({ type: 'dropped', kind: 'order' }),
    ),
    say(
      'An app that crashes forgets its open orders, and all that it has measured.',
      not(hasTimeout),
      hasAppCrashed,
    ),
    say(
      'The slowest answer took {slowestMs} ms. Each app sets its timeout from its own link.',
      not(hasTimeout),
      measures,
    ),
    say(
      'The slowest answer took {slowestMs} ms, so the fixed 500 ms were enough this time.',
      not(hasTimeout),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With both fixes on, cause a false alarm. Crash nothing, and lose nothing.',
      when: [hasAlarm, measures, hasMargin, not(hasCrash), not(hasLoss)],
      hint: 'Let the apps measure first, and then delay a link. Which app has the shorter timeout?',
      solution: ['delay office kitchen 300ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Let the office report a real crash within 50 ms, with no false alarm.',
      when: [...officeNoticesCrash, run.counts('detectionMs', { atMost: 50 })],
      hint: 'Crash Sam after the first order. Which fix makes the office wait so long?',
      solution: ['off margin', 'crash kitchen'],
    },
  ],
});
