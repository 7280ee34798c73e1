import {
  anyOf,
  breaks,
  definePuzzles,
  keyMoment,
  not,
  now,
  run,
  say,
  second,
  sliderChoice,
} from '#/course/author';
import liveScores from '#/protocols/service/scenarios/live-scores';
import longOutage from '#/protocols/service/scenarios/scores-long-outage';
import shortOutage from '#/protocols/service/scenarios/scores-short-outage';
import {
  callArrives,
  hasJitter,
  hasLongestWait,
  hasNoCall,
  isDown,
  isFlooded,
  isGrowing,
  NO_LIMIT_SECONDS,
  phonesStillWait,
  someOffline,
  waveIsRejected,
} from './conditions';
import { chart, longChart, phonesOnline } from './timeline';

const maxCalls = (atMost: number) => ({ number: 'calls', label: 'Calls', atMost });
const maxSeconds = (atMost: number) => ({
  number: 'seconds',
  label: 'Time',
  unit: 's',
  atMost,
  isDeadline: true,
});

const growth = (start: number) =>
  sliderChoice('Each failure', [1, 1.25, 1.5, 2, 3], start, (factor) => [
    `wait × ${factor}`,
    { knobs: { growth: 100 * (factor - 1) } },
  ]);

const spread = { calls: maxCalls(225), time: maxSeconds(8) };
const spare = {
  calls: maxCalls(700),
  time: maxSeconds(10),
  back: { number: 'connected', label: 'Online', atLeast: 75 },
};
const finish = { calls: maxCalls(850), time: maxSeconds(45) };

type Limit = Parameters<typeof breaks>[0];

/** The test's button has the numbers, so these say which limit was missed. */
const listOutcomes = (calls: Limit, time: Limit) =>
  [
    { when: [breaks(calls)], text: 'Too many calls', status: 'degraded' },
    { when: [breaks(time)], text: 'The last phones are too late', status: 'degraded' },
    { when: [not(breaks(time))], text: 'In time, with few calls', status: 'ok' },
  ] as const;

const keepCalling = keyMoment(
  28 * second,
  'The service is still down, and the calls keep coming.',
  isDown,
  run.counts('calls', { atLeast: 720 }),
);
const callRarely = keyMoment(
  28 * second,
  'The service is still down, and the calls have become rarer.',
  isDown,
  isGrowing,
);

export default definePuzzles(
  {
    kind: 'live',
    id: 'flood-the-service',
    title: 'Flood an idle service',
    situation: '100 phones get live football scores from one service.',
    rules: 'Flood the service with calls.',
    concept: 'Thundering herd',
    hints: [
      'A phone calls only when its scores stop. What would stop them for every phone?',
      'Crash the service, and watch what happens after it is back.',
    ],
    scenario: liveScores,
    chart: { ...chart, line: phonesOnline },
    healthy: 'If the scores stop, each phone calls to reconnect. If that fails, it waits 1 s and retries.',
    slider: 'down',
    faultDurationUs: second,
    goal: [isFlooded],
    solution: ['crash service'],
    outcomes: [
      {
        when: [isFlooded],
        text: 'The service was flooded.',
        status: 'degraded',
      },
      { when: [hasNoCall], text: 'No phone had to call.', status: 'ok' },
    ],
    explanations: [
      {
        ...say(
          'The phones restarted together, so they called together. They also retried together, in waves.',
          run.inOrder({ type: 'restarted', node: 'phones' }, { type: 'sent', kind: 'request' }),
        ),
        keyMoment: waveIsRejected,
      },
      {
        ...say(
          'The phones failed together and waited equally long. So they still came in waves when the service was back.',
          run.counts('callsWhileDown', { atLeast: 1 }),
        ),
        keyMoment: waveIsRejected,
      },
      {
        ...say(
          'The crash closed every connection, so all phones called together. They also retried together, in waves.',
          run.inOrder({ type: 'crashed', node: 'service' }, { type: 'sent', kind: 'request', nth: 1 }),
          run.has({ type: 'dropped', kind: 'score' }, 0),
          run.has({ type: 'command', verb: 'rule' }, 0),
        ),
        keyMoment: waveIsRejected,
      },
      {
        ...say(
          'All phones lost their scores together, so they called together. They also retried together, in waves.',
        ),
        keyMoment: waveIsRejected,
      },
    ],
    misses: [
      say(
        'Some scores were lost, but the phones stayed connected. What would close every connection?',
        hasNoCall,
        run.has({ type: 'dropped' }),
      ),
      say(
        'The scores kept coming, so the phones stayed connected. What would close every connection?',
        hasNoCall,
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'break-up-the-waves',
    replaces: ['reconnect'],
    title: 'Reconnect 100 phones',
    situation:
      'A service is down for 2 s, and 100 phones call to reconnect. You choose how a phone waits after a failed call.',
    rules: 'Reconnect all phones soon, with few calls.',
    concept: 'Jitter',
    hints: [
      'Phones that wait equally long retry together, and only 25 of them get in.',
      'The 100 phones are 2 s of work. Spread their retries over about that time.',
    ],
    scenario: shortOutage,
    chart,
    choices: [
      sliderChoice('Wait (if random: at most)', [0, 0.5, 1, 1.5, 2, 3, 4, 6, 8], 1, (seconds) => [
        `${seconds} s`,
        { knobs: { 'first-wait': seconds } },
      ]),
      {
        label: 'Kind of wait',
        options: [
          { id: 'fixed', label: 'Fixed', variant: {} },
          { id: 'jitter', label: 'Random', variant: { knobs: { wait: 'full jitter' } } },
          { id: 'doubling', label: 'Doubling', variant: { knobs: { growth: 100 } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Short outage',
        limits: [spread.calls, spread.time],
        outcomes: [
          someOffline,
          {
            when: [breaks(spread.calls), breaks(spread.time)],
            text: 'Too late, with too many calls',
            status: 'degraded',
          },
          ...listOutcomes(spread.calls, spread.time),
        ],
        failures: [
          say(
            'Without a wait, the phones wasted calls on a service that was still down. Then they flooded it.',
            breaks(spread.calls),
            now.params({ backoffBaseUs: 0 }),
          ),
          say(
            'Doubling made the pauses longer, but the phones still retry at the same moment.',
            breaks(spread.time),
            isGrowing,
          ),
          say(
            'Each wave lets only a few phones in, however long the wait. Must all phones wait equally long?',
            breaks(spread.time),
            not(hasJitter),
          ),
          say('The waits are random, but so short that many retries came too soon.', breaks(spread.calls)),
          say(
            'The waves are gone. But the waits are so long that the service was mostly idle.',
            breaks(spread.time),
          ),
        ],
        success: 'The waves are gone. Each phone picked its own wait.',
        keyMoments: [
          keyMoment(
            { before: { ...callArrives, nth: 101 } },
            'After equal waits, all phones retry at the same moment.',
            run.counts('calls', 200),
            anyOf(not(hasJitter), now.params({ backoffBaseUs: 0 })),
          ),
          phonesStillWait(8),
          keyMoment(
            { before: { ...callArrives, nth: 130 } },
            'Each phone retries at its own time, so the calls spread out.',
            hasJitter,
          ),
        ],
      },
    ],
    explanation:
      'Phones that wait equally long retry together. Random waits spread them out. The 100 phones are 2 s of work, so a range of about 2 s brings them back as fast as the service can take them.',
  },
  {
    kind: 'defend',
    id: 'suit-both-outages',
    replaces: ['spare-the-service'],
    title: 'Protect a service that is down',
    situation:
      '100 phones call a service that is down. After each failed call, a phone waits for a random time. It doesn’t know how long the outage will last.',
    rules: 'Reconnect soon after a short outage, and after a long one. Make few calls.',
    concept: 'Exponential backoff',
    hints: [
      'A short outage needs short waits, and a long outage needs long waits. What tells a phone which it is in?',
      'Keep the first wait short, and multiply it after each failure.',
    ],
    scenario: longOutage,
    variant: { knobs: { wait: 'full jitter' } },
    chart: longChart,
    choices: [
      sliderChoice('First wait', [1, 2, 4, 6, 8, 12, 16], 2, (seconds) => [
        `0–${seconds} s`,
        { knobs: { 'first-wait': seconds } },
      ]),
      growth(1),
    ],
    trials: [
      {
        title: 'Short outage',
        variant: { knobs: { down: 2 } },
        limits: [spare.time],
        outcomes: [
          { when: [breaks(spare.time)], text: 'The last phones are too late', status: 'degraded' },
          { when: [not(breaks(spare.time))], text: 'All phones are back in time', status: 'ok' },
        ],
        failures: [
          say(
            'The waits got long too soon. Phones kept waiting long after this short outage.',
            breaks(spare.time),
            isGrowing,
            not(anyOf(...[8, 12, 16].map((seconds) => now.params({ backoffBaseUs: seconds * second })))),
          ),
          say(
            'Phones kept waiting long after this short outage. Could the waits start short?',
            breaks(spare.time),
          ),
        ],
        success: 'The first waits are short enough, so the phones came back quickly.',
        keyMoments: [phonesStillWait(10)],
      },
      {
        title: 'Long outage',
        limits: [spare.calls, spare.back],
        outcomes: listOutcomes(spare.calls, spare.back),
        failures: [
          say(
            'The phones slowed down, but not enough. Most of their calls went to a service that was down.',
            breaks(spare.calls),
            isGrowing,
          ),
          say(
            'Most calls went to a service that was down. The phones kept failing, but never slowed down.',
            breaks(spare.calls),
          ),
          say(
            'Few calls, but the waits grew too long. Many phones were still offline after a minute.',
            breaks(spare.back),
          ),
        ],
        success: 'The waits were long enough to save calls, and short enough to bring most phones back.',
        keyMoments: [
          keepCalling,
          keyMoment(
            59 * second,
            'The outage ended long ago, but many phones are still waiting.',
            not(isDown),
            breaks(spare.back),
          ),
          callRarely,
        ],
      },
    ],
    explanation:
      'Each failed call is a sign that the outage will last. A wait that starts short and grows is quick after a short outage, and makes fewer and fewer calls in a long one.',
  },
  {
    kind: 'defend',
    id: 'reach-the-last-phone',
    replaces: ['bring-back-the-last-phone'],
    title: 'Bring back the last phone',
    situation:
      'A service is down for 30 s, and 100 phones keep calling it. A phone first waits a random 0 to 2 s, and doubles that range after each failure.',
    rules: 'Reconnect the last phone soon, with few calls.',
    concept: 'Capped backoff',
    hints: [
      'A waiting phone can’t know that the service is back. How long is its wait by then?',
      'The goal leaves 15 s after the outage, so no wait should be longer than that.',
    ],
    scenario: longOutage,
    variant: { knobs: { wait: 'full jitter', 'first-wait': 2 } },
    chart: longChart,
    choices: [
      growth(2),
      sliderChoice(
        'Longest wait',
        [2, 4, 8, 12, 20, 30, 45, 60, NO_LIMIT_SECONDS],
        NO_LIMIT_SECONDS,
        (seconds) => [
          seconds === NO_LIMIT_SECONDS ? 'no limit' : `${seconds} s`,
          { knobs: { 'longest-wait': seconds } },
        ],
      ),
    ],
    trials: [
      {
        title: 'Long outage',
        limits: [finish.calls, finish.time],
        outcomes: [someOffline, ...listOutcomes(finish.calls, finish.time)],
        failures: [
          say(
            'The phones were back in time, but their waits stayed too short while the service was down.',
            breaks(finish.calls),
            not(breaks(finish.time)),
          ),
          say(
            'Few calls, but the longest wait is still too long. Phones kept waiting while the service was idle.',
            breaks(finish.time),
            hasLongestWait,
          ),
          say(
            'The last phones kept waiting, beside an idle service. Must the waits grow for ever?',
            breaks(finish.time),
          ),
        ],
        success: 'The waits grew, which saved calls. Then they stopped growing, so no phone was late.',
        keyMoments: [phonesStillWait(45), keepCalling, callRarely],
      },
    ],
    explanation:
      'A waiting phone can’t know that the service is back, so the longest wait decides how late the last phone is. A low limit costs calls, and a high limit costs time.',
  },
);
