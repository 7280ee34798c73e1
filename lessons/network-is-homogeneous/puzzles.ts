import {
  adapt,
  anyOf,
  breaks,
  crash,
  definePuzzles,
  ms,
  not,
  run,
  say,
  sayTiming,
  second,
  sliderChoice,
  used,
  withoutNodes,
} from '#/course/author';
import {
  answersInTime,
  falseAlarm,
  givesUp,
  hasAlarm,
  hasCrash,
  hasLoss,
  isAnswerLate,
  isAnyDisturbed,
  noticesCrash,
  runsOutOfTime,
  timeoutAt,
} from './conditions';
import scenario, {
  adaptiveTimeout,
  FAULT_AT_US,
  kitchenCrashes,
  kitchenPauses,
  SETTLED_ORDERS,
  TIMEOUT_CHANGES,
} from './scenario';
import { ALL_LANES, createTimeline } from './timeline';

const hasTimedOut = (app: string) => run.has(timeoutAt(app, 1));
const isLastAnswerLate = (app: string) => isAnswerLate(app, SETTLED_ORDERS);

const alarms = { number: 'alarms', label: 'False alarms', atMost: 0 };
const officeWait = { number: 'detectionMs', label: 'Office waits', unit: 'ms', atMost: 50 };
const isCrashNoticedLate = not(run.counts('detectionMs', { atMost: 500 }));

export default definePuzzles(
  {
    kind: 'live',
    id: 'fail-without-a-fault',
    title: 'Fail an order, break nothing',
    situation:
      'A pizza app, tested in an office, now runs on a train and a ferry. It says “Order failed” if Sam hasn’t answered after 500 ms.',
    rules: 'Make an app say “Order failed”. Crash nothing, and lose no message.',
    concept: 'False alarm',
    hints: ['The 500 ms must cover the way to Sam and the way back. Which app has little time to spare?'],
    scenario: adapt(withoutNodes(scenario, 'office'), {
      actions: [],
      playbackUsPerSecond: 120 * ms,
      knobs: { 'ferry-delay': { healthy: 150 } },
    }),
    timeline: createTimeline({ train: 'Train', kitchen: 'Sam', ferry: 'Ferry' }, [1], 960 * ms),
    settleUs: 3 * second,
    variant: { knobs: { 'ferry-delay': 150 }, params: { orders: 1 } },
    healthy: 'All is well: each app gets its answer in time. A delay counts twice: there and back.',
    slider: 'ferry-delay',
    goal: [hasAlarm, not(hasCrash), not(hasLoss)],
    solution: ['slider 300'],
    outcomes: [
      { when: [hasCrash], text: 'That was a real crash', status: 'degraded' },
      { when: [hasLoss], text: 'A message was lost', status: 'degraded' },
      { ...falseAlarm, status: 'degraded' },
      { when: [not(hasAlarm)], text: 'No order failed', status: 'ok' },
    ],
    explanations: [
      {
        ...say(
          'Both apps gave up after 500 ms, and Sam’s answers came after that. They were only slow.',
          hasTimedOut('ferry'),
          hasTimedOut('train'),
        ),
        keyMoment: runsOutOfTime('ferry', 1),
      },
      ...['ferry', 'train'].map((app) => ({
        ...say(
          `Sam’s “OK” reached the ${app} {gap} after its app had given up. The link was only slow.`,
          isAnswerLate(app, 1),
        ),
        keyMoment: runsOutOfTime(app, 1),
      })),
    ],
    misses: [
      say('The goal allows no crash. Can an order fail while Sam and both apps keep running?', hasCrash),
      say(
        'An order never reached Sam, so it really failed. Can an app give up although every message arrives?',
        run.has({ type: 'dropped', kind: 'order' }),
      ),
      say(
        'Sam’s “OK” never arrived, but the goal allows no loss. Can an app give up although its “OK” arrives?',
        hasLoss,
      ),
      sayTiming(
        'Your delay slowed nothing: no message was on that link at the time.',
        used('delay'),
        not(isAnyDisturbed),
      ),
      say(
        'The ferry’s “OK” was back even before the train’s, which took {slowestMs} ms. The apps wait 500 ms.',
        run.inOrder({ type: 'delivered', to: 'ferry' }, { type: 'delivered', to: 'train' }),
        anyOf(used('slider'), used('delay ferry')),
      ),
      say('The slowest “OK” was back after {slowestMs} ms, and the apps wait 500 ms.'),
    ],
  },
  {
    kind: 'defend',
    id: 'one-timeout-for-all',
    title: 'Pick one timeout for all',
    situation:
      'Apps in an office, on a train and on a ferry share one timeout. Sam’s answers take about 10, 400 and 600 ms.',
    rules: 'Raise no <Term>false alarm</Term>. When Sam really crashes, let the office wait at most 50 ms.',
    concept: 'No timeout suits every link',
    hints: ['Find the shortest timeout without a false alarm. How long does the office wait with it?'],
    isDilemma: true,
    scenario,
    variant: { params: { orders: 1 } },
    timeline: createTimeline(ALL_LANES, [1], 1200 * ms),
    choices: [
      sliderChoice('Timeout', [50, 200, 500, 700, 1000], 500, (timeout) => [
        `${timeout} ms`,
        { knobs: { timeout } },
      ]),
    ],
    trials: [
      {
        title: 'Sam answers',
        limits: [alarms],
        failures: [
          say('The train and the ferry gave up on pizzas that Sam baked.', hasTimedOut('train')),
          say('The ferry gave up on a pizza that Sam baked. Its answer needs 600 ms.', breaks(alarms)),
        ],
        outcomes: [
          { when: [hasAlarm], text: 'Too short', status: 'degraded' },
          { when: [not(hasAlarm)], text: 'Long enough', status: 'ok' },
        ],
        success: 'Every answer came in time.',
        keyMoments: [givesUp('ferry', 1), answersInTime('ferry', 1)],
      },
      {
        title: 'Sam is down',
        variant: { script: [{ at: 0, command: crash('kitchen') }] },
        limits: [officeWait],
        failures: [
          say(
            'The office waited {detectionMs} ms for an answer that normally takes 10 ms. Can any timeout pass both tests?',
            breaks(officeWait),
          ),
        ],
        outcomes: [
          { when: [breaks(officeWait)], text: 'Too long', status: 'degraded' },
          { when: [not(breaks(officeWait))], text: 'Short enough', status: 'ok' },
        ],
        success: 'The office reported the real failure after {detectionMs} ms.',
        keyMoments: [noticesCrash(1)],
      },
    ],
    explanation:
      'The ferry needs a timeout above 600 ms, and the office needs 50 ms or less. No single number is both, so each link needs its own timeout.',
  },
  {
    kind: 'defend',
    id: 'survive-a-hiccup',
    replaces: ['stretch-the-timeout'],
    title: 'Fix the measured timeout',
    situation:
      'Sam’s answers take about 10 ms to an office, 400 ms to a train and 600 ms to a ferry. Each app has measured that, and set its timeout a little higher.',
    rules:
      'Raise no <Term>false alarm</Term> when Sam pauses for 300 ms. The office must notice a crash within 500 ms.',
    concept: 'A margin for the timeout',
    hints: [
      'A pause adds the same time to every answer.',
      'For each change, ask how much spare time the office gets, and how much the ferry.',
    ],
    scenario: {
      ...scenario,
      tryStartUs: FAULT_AT_US - 50 * ms,
      faultDefaults: { atUs: FAULT_AT_US, downtimeUs: 750 * ms, delayUs: 100 * ms },
    },
    variant: { ...adaptiveTimeout, params: { orders: SETTLED_ORDERS } },
    timeline: createTimeline(ALL_LANES, [SETTLED_ORDERS], FAULT_AT_US + 1200 * ms),
    choices: [
      {
        label: 'Each timeout',
        options: [
          { id: 'triple', label: 'Multiply by 3', variant: { params: TIMEOUT_CHANGES.triple } },
          { id: 'margin', label: 'Add 400 ms', variant: { params: TIMEOUT_CHANGES.margin } },
          { id: 'minimum', label: 'At least 450 ms', variant: { params: TIMEOUT_CHANGES.minimum } },
          {
            id: 'fixed',
            label: 'Always 1 s',
            variant: { knobs: { 'timeout-mode': 'fixed', timeout: 1000 } },
          },
        ],
      },
    ],
    trials: [
      {
        title: 'Sam pauses',
        variant: kitchenPauses,
        failures: [
          say(
            'The office gave up too early. Three times a tiny timeout is still tiny, and Sam’s pause is no shorter on a fast link.',
            isLastAnswerLate('office'),
          ),
          say(
            'The train and the ferry gave up too early. Their timeouts were already above 450 ms, so they gained nothing.',
            isLastAnswerLate('train'),
            isLastAnswerLate('ferry'),
          ),
        ],
        outcomes: [
          { when: [hasAlarm], text: 'False alarm', status: 'degraded' },
          { when: [not(hasAlarm)], text: 'No alarm', status: 'ok' },
        ],
        success: 'All three apps had enough spare time for the pause.',
        keyMoments: [
          givesUp('office', SETTLED_ORDERS),
          givesUp('ferry', SETTLED_ORDERS),
          answersInTime('ferry', SETTLED_ORDERS),
        ],
      },
      {
        title: 'Sam crashes',
        variant: kitchenCrashes,
        failures: [
          say(
            'The office waited {detectionMs} ms. A single timeout that is long enough for the ferry is slow for the office.',
            isCrashNoticedLate,
          ),
        ],
        outcomes: [
          { when: [isCrashNoticedLate], text: 'Noticed in {detectionMs} ms', status: 'degraded' },
          { when: [not(isCrashNoticedLate)], text: 'Noticed in {detectionMs} ms', status: 'ok' },
        ],
        success: 'The office reported the real failure after {detectionMs} ms.',
        keyMoments: [noticesCrash(SETTLED_ORDERS)],
      },
    ],
    explanation:
      'A pause adds the same time on every link, so add a margin to what you measure. A minimum helps only links that are faster than it, and a factor helps mostly the slow ones. A pause that is longer than your margin still looks like a crash.',
  },
);
