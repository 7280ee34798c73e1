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

const LANES = { office: 'Office', kitchen: 'Sam', ferry: 'Ferry' };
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
  timeline: createTimeline(LANES, [1, 2], 2200 * ms),
  settleUs: 9 * second,
  switches: [
    {
      id: 'measure',
      label: 'Measure each link',
      off: { knobs: { 'timeout-mode': 'fixed' } },
      attack: ['off measure', 'slider 300'],
      round: {
        goal: 'Both apps wait a fixed 500 ms again, whatever their link.',
        prompt: 'The ferry’s link is slow. Watch whether its app waits long enough for Sam’s “OK”.',
        cures: [
          {
            ...say(
              'The ferry waited up to 1 s for its first “OK”, and measured {slowestMs} ms. Its next timeout then fitted its slow link.',
              measures,
              not(hasTimeout),
            ),
            keyMoment: answersInTime('ferry', 2),
          },
        ],
      },
    },
    {
      id: 'margin',
      label: 'Extra margin of 400 ms',
      off: { params: { timeoutMarginUs: 0 } },
      attack: ['off margin', 'late confirmation 2 kitchen>ferry 800ms'],
      round: {
        goal: 'The timeouts are measured, but have no extra margin. Cause a false alarm.',
        start: ['off margin', 'late confirmation 2 kitchen>ferry 100ms'],
        deadline: { type: 'timer fired', node: 'ferry', name: 'wait for order 2' },
        prompt: 'Sam’s second “OK” to the ferry is a little late. Drag the head of its arrow to the right.',
        timeline: createTimeline(LANES, [1, 2], 2400 * ms),
        misses: [
          say(
            'The ferry measured 300 ms, so it waits 900 ms. This “OK” took only {slowestMs} ms. Drag it past the timeout.',
            not(hasTimeout),
          ),
        ],
        breaks: [
          sayLate(
            'ferry',
            2,
            say(
              'The ferry expected an answer like the first, so it gave up after 900 ms. Sam’s “OK” came {gap} later.',
            ),
          ),
        ],
        cures: [
          {
            ...say(
              'With 400 ms more, the ferry was still waiting for this “OK”. The price: the office’s timeout grew by 400 ms too.',
              hasMargin,
              not(hasTimeout),
            ),
            keyMoment: answersInTime('ferry', 2),
          },
        ],
      },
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
