import {
  allOf,
  anyOf,
  defineSandbox,
  ms,
  not,
  now,
  run,
  say,
  second,
  set,
  used,
  withoutNodes,
} from '#/course/author';
import {
  answersInTime,
  falseAlarm,
  givesUp,
  hasAlarm,
  isAnswerLate,
  isAnyDisturbed,
  noticesCrash,
  runsOutOfTime,
  timeoutAt,
} from './conditions';
import scenario, { TIMEOUT_CHANGES } from './scenario';
import { createTimeline, timeoutOf } from './timeline';

const APPS = ['office', 'ferry'];
const measures = now.params({ timeoutMode: 'adaptive' });
const hasMargin = now.params(TIMEOUT_CHANGES.margin);
const hasTimeout = anyOf(run.has(timeoutOf(1)), run.has(timeoutOf(2)));
const losesOrderOnLink = anyOf(
  ...['cut', 'lost', 'dropped manually'].map((reason) => run.has({ type: 'dropped', kind: 'order', reason })),
);
const isSamSlow = run.has({ type: 'timer set', node: 'kitchen' });
const isUntested = not(anyOf(used('slider'), isAnyDisturbed, isSamSlow));
const hasAppCrashed = anyOf(...APPS.map((node) => run.has({ type: 'crashed', node })));
const officeNoticesCrash = [not(hasAlarm), run.counts('detectionMs', { atLeast: 1 })];

/** Explains a false alarm, and leads to its timeout. */
const sayLate = (app: string, order: number, { text, when }: ReturnType<typeof say>) => ({
  ...say(text, isAnswerLate(app, order), ...when),
  keyMoment: (app === 'office' ? givesUp : runsOutOfTime)(app, order),
});

/** The fastest and the slowest link. Each app measures its first order, and new faults meet its second. */
export default defineSandbox({
  replays: 'fail-without-a-fault',
  attack: ['slider 300'],
  rules: 'Try to cause a false alarm.',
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
    {
      id: 'measure',
      label: 'Measure each link',
      off: { knobs: { 'timeout-mode': 'fixed' } },
      attack: ['off measure', 'slider 300'],
    },
    {
      id: 'margin',
      label: 'Add 400 ms to that',
      off: { params: { timeoutMarginUs: 0 } },
      attack: ['off margin', 'action'],
    },
  ],
  guarantee: {
    text: 'Every alarm is a real failure',
    keptIf: not(hasAlarm),
    failures: [{ ...say('An app raised a false alarm'), reaction: falseAlarm.reaction }],
  },
  price: {
    text: 'Both apps get every answer in time',
    keptIf: not(anyOf(hasTimeout, hasAppCrashed)),
    failures: [say('An app gave up on an order', hasTimeout), say('An app crashed')],
  },
  reasons: [
    {
      ...say(
        'An app’s first order got no answer, so it had measured nothing. Its second “OK” came after its timeout.',
        measures,
        anyOf(
          ...APPS.map((app) =>
            allOf(run.has(timeoutAt(app, 1)), not(isAnswerLate(app, 1)), isAnswerLate(app, 2)),
          ),
        ),
      ),
      unreached: 'The sample lacks it: drop order 1 office>kitchen, late order 2 office>kitchen 2200ms.',
    },
    ...APPS.flatMap((app) => [
      sayLate(
        app,
        1,
        say(
          `The ${app} had measured nothing yet, so it waited 1 s. Sam’s “OK” came {gap} after that.`,
          measures,
        ),
      ),
      ...[1, 2].map((order) =>
        sayLate(
          app,
          order,
          say(
            `The ${app} waits a fixed 500 ms, whatever its link. Sam’s “OK” came {gap} after that.`,
            not(measures),
          ),
        ),
      ),
      sayLate(
        app,
        2,
        say(
          `The ${app}’s round trip was suddenly slower than measured. Even the extra 400 ms didn’t cover that.`,
          hasMargin,
        ),
      ),
      sayLate(
        app,
        2,
        say(
          `The ${app}’s round trip was suddenly slower than measured, and its timeout had no extra margin.`,
        ),
      ),
    ]),
    say('Sam’s “OK” was lost. No timeout can tell a lost answer from a crash.', hasAlarm),
    say(
      'The order never reached Sam, so the alarm was true. A timeout can report a loss, but can’t prevent it.',
      hasTimeout,
      losesOrderOnLink,
    ),
    say(
      'There was no false alarm. But no timeout helps a crashed app, which forgets its orders and measurements.',
      not(hasTimeout),
      hasAppCrashed,
    ),
    {
      ...say(
        'Sam was down, and the office reported that after {detectionMs} ms. Its answers normally take about 10 ms.',
        ...officeNoticesCrash,
        not(run.has(timeoutAt('office', 1))),
      ),
      keyMoment: noticesCrash(2),
    },
    say('Sam’s crash lost an order, and its app reported that when its timeout ended.', hasTimeout),
    say(
      'No order or answer was slower than usual. Try “Slow Sam”, or delay a link while a message is on it.',
      isUntested,
    ),
    say(
      'That was luck: the slowest answer took {slowestMs} ms, so the fixed 500 ms were enough.',
      not(measures),
    ),
    say(
      'That was luck: no answer was suddenly much slower, so the measured timeouts were enough.',
      not(hasMargin),
    ),
    {
      ...say(
        'The slowest answer took {slowestMs} ms. Each app sets its timeout from its own link, and adds 400 ms.',
      ),
      keyMoment: answersInTime('ferry', 2),
    },
  ],
});
