import { anyOf, breaks, definePuzzles, not, now, run, say, second, sliderChoice } from '#/course/author';
import { earlyOutage } from './scenario';
import {
  allPay,
  complaint,
  failsFastAfter,
  hasBreaker,
  hasLongSilence,
  hasPaymentsCrashed,
  hasShopCrashed,
  keepsCalling,
  liveShop,
  losesNothing,
  lostSales,
  manyWait,
  missesRecovery,
  nobodyWaits,
  scenario,
} from './shop';
import { chart } from './timeline';

const healthy = { knobs: { down: 0 } };
const failsFast = failsFastAfter(25);

const hasRetried = [now.params({ retries: 1 }), not(now.node('shop', { state: { lateReplies: 0 } }))];
const pauseFor = (seconds: number) => ({ params: { breakerOpenUs: seconds * second } });

const waited = { number: 'mean ms to an error', label: 'Wait', unit: 'ms', atMost: 150 };
const receipts = (atLeast: number) => ({ number: 'share', label: 'Paid', unit: '%', atLeast });
/** From 2 s after the outage. */
const staysOpen = run.measures('goodput', [8, 9], { atMost: 0 });
const paid = { outage: receipts(30), slow: receipts(95), lossy: receipts(65) };

const listOutcomes = (text: string, ...limits: Parameters<typeof breaks>[0][]) =>
  [
    { when: [anyOf(...limits.map(breaks))], text, status: 'degraded' },
    { when: limits.map((limit) => not(breaks(limit))), text, status: 'ok' },
  ] as const;

const outage = {
  title: 'Outage of 5 s',
  variant: earlyOutage,
  keyMoments: [missesRecovery, failsFast, keepsCalling],
  outcomes: [
    {
      when: [breaks(paid.outage)],
      text: 'Sales don’t restart in time',
      status: 'degraded',
      reaction: lostSales,
    },
    ...listOutcomes('Errors took {mean ms to an error} ms', waited),
  ],
  success:
    'A dead service fails every call, so the breaker still opened. A probe soon found that Payments was back.',
} as const;

/** More failures than the breaker remembers. */
const NEVER = 11;

export default definePuzzles(
  {
    kind: 'live',
    id: 'wait-for-an-error',
    title: 'Make customers wait for nothing',
    situation:
      'In Sam’s pizza shop, 20 customers per second pay by card. For each, the shop calls Payments, and waits at most 0.5 s for the reply.',
    rules: 'Make 50 customers wait and then get an error.',
    concept: 'Silent failure',
    hints: [
      'The shop waits as long as it hears nothing.',
      'Crash Payments. Does the shop ever stop calling it?',
    ],
    ...liveShop,
    variant: healthy,
    chart: { ...chart, series: chart.series.slice(0, 2) },
    healthy: 'Payments replies in about 60 ms, so hardly any customer waits.',
    goal: [manyWait],
    solution: ['crash payments'],
    outcomes: [
      { when: [allPay], text: 'Everybody paid.', status: 'ok' },
      { when: [nobodyWaits], text: 'No customer waited for an error.', status: 'degraded' },
      {
        when: [manyWait],
        text: '{failed after a wait} customers waited for an error.',
        status: 'degraded',
        reaction: complaint,
      },
      { when: [not(manyWait)], text: 'Only {failed after a wait} waited for an error.', status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'Nothing was lost, but the replies missed the timeout. Those cards were charged, despite the error.',
          losesNothing,
          not(hasPaymentsCrashed),
        ),
        keyMoment: keepsCalling,
      },
      {
        ...say(
          'Call after call timed out. Yet the shop sent each new call, and waited another 0.5 s.',
          hasLongSilence,
        ),
        keyMoment: keepsCalling,
      },
      {
        ...say('The shop can’t tell why a reply is missing. It waits the full 0.5 s each time.'),
        keyMoment: keepsCalling,
      },
    ],
    misses: [
      say('While the shop was down, it made no calls that could time out. Keep it running.', hasShopCrashed),
      say('Every reply came within 0.5 s. Can you stop the replies, or make them later?', allPay),
      say('Too many replies still came within 0.5 s. Can you stop more of them?'),
    ],
  },
  {
    kind: 'defend',
    id: 'spare-them-the-wait',
    title: 'Make hopeless calls fail fast',
    situation:
      'A shop calls Payments for 20 customers per second. While Payments is dead, each of them waits for the timeout. You choose it, and what the shop does after calls have failed.',
    rules: 'Let 95 % pay on a slow day. In an outage, fail in 150 ms on average, then recover.',
    concept: 'Circuit breaker',
    hints: [
      'The slow day needs a long timeout. In the outage, must every call wait for it?',
      'A call that isn’t sent fails at once. But the shop must also find out when Payments is back.',
    ],
    scenario,
    variant: healthy,
    chart,
    choices: [
      sliderChoice('Timeout', [100, 200, 350, 500, 1000], 500, (timeout) => [
        `${timeout} ms`,
        { knobs: { timeout } },
      ]),
      {
        label: 'After failures',
        options: [
          { id: 'continue', label: 'Go on', variant: {} },
          { id: 'retry', label: 'Retry', variant: { params: { retries: 1 } } },
          { id: 'pause', label: 'Pause', variant: { knobs: { breaker: true } } },
          { id: 'stop', label: 'Stop', variant: { knobs: { breaker: true }, ...pauseFor(600) } },
        ],
      },
    ],
    trials: [
      {
        title: 'A slow day',
        variant: { knobs: { slowdown: 2 } },
        outcomes: [
          { when: hasRetried, text: 'Some customers paid twice', status: 'degraded' },
          ...listOutcomes('{share} % of the customers paid', paid.slow),
        ],
        failures: [
          say(
            'Some replies were only slow, but the shop retried. Those cards were charged twice.',
            ...hasRetried,
          ),
          say(
            'Slow replies missed your timeout, and counted as failures. So the shop didn’t even send {failed at once} other calls.',
            breaks(paid.slow),
            run.counts('failed at once', { atLeast: 2 }),
          ),
          say(
            'Payments works, but today some replies take longer than your timeout. Good payments end in an error.',
            breaks(paid.slow),
          ),
        ],
        success: 'Enough customers got a reply in time.',
        keyMoments: [failsFast],
      },
      {
        ...outage,
        success:
          'Calls failed quickly, so they blocked few threads. The shop tried again, and found that Payments was back.',
        failures: [
          say(
            'The shop never called again, so it didn’t find out that Payments was back.',
            breaks(paid.outage),
            staysOpen,
          ),
          say(
            'A retry to a dead service fails too, so customers waited for two timeouts. And a retry can charge a card twice.',
            breaks(waited),
            now.params({ retries: 1 }),
          ),
          say(
            'The shop pauses only after calls have failed. With this timeout, that takes too long.',
            breaks(waited),
            hasBreaker,
          ),
          say(
            '{failed after a wait} calls each blocked a thread until the timeout. The shop kept calling a dead service.',
            breaks(waited),
          ),
        ],
      },
    ],
    explanation:
      'A timeout must be long enough for a slow reply. So keep it, and remember the failures instead: after several, fail calls at once for a second, and then try one.',
  },
  {
    kind: 'defend',
    id: 'stop-only-hopeless-calls',
    replaces: ['flaky-or-dead'],
    title: 'Stop only the hopeless calls',
    situation:
      'A shop calls Payments for 20 customers per second. If too many of the last 10 calls have failed, its circuit breaker opens: for a while, it fails all calls at once.',
    rules: 'Let 65 % pay on a bad network. In an outage, fail fast, and then recover soon.',
    concept: 'A breaker is a bet',
    hints: [
      'With 30 % lost, about 3 of 10 calls fail, and with bad luck many more. With Payments dead, all 10 fail.',
      'An open breaker sends nothing. It can notice that Payments is back only when it tries again.',
    ],
    scenario,
    variant: healthy,
    chart,
    choices: [
      sliderChoice('Opens', [2, 3, 4, 5, 6, 7, 8, 9, 10, NEVER], 5, (breakerFailures) =>
        breakerFailures === NEVER
          ? ['never', {}]
          : [`if ${breakerFailures} of 10 fail`, { knobs: { breaker: true }, params: { breakerFailures } }],
      ),
      sliderChoice('Stays open', [1, 2, 8, 30, 60], 60, (seconds) => [`${seconds} s`, pauseFor(seconds)]),
    ],
    trials: [
      {
        title: '30 % get lost',
        // This seed packs the bad luck of a longer day into 10 s: once, 8 of 10 calls fail.
        variant: { seed: 3, knobs: { lost: 30 } },
        limits: [paid.lossy],
        outcomes: [
          {
            when: [breaks(paid.lossy)],
            text: 'Too few customers paid',
            status: 'degraded',
            reaction: lostSales,
          },
          { when: [not(breaks(paid.lossy))], text: 'Enough customers paid', status: 'ok' },
        ],
        failures: [
          say(
            'A few failures came together by chance, and the breaker stopped {failed at once} calls. Most of them would have worked.',
            breaks(paid.lossy),
          ),
        ],
        success: 'The breaker stayed closed, so only the lost requests failed.',
        keyMoments: [missesRecovery, failsFast],
      },
      {
        ...outage,
        failures: [
          say(
            '{failed after a wait} customers waited for a timeout. The shop kept calling a dead service.',
            breaks(waited),
          ),
          say(
            'Payments was back, but the breaker stayed open. It sent no call, so it couldn’t notice.',
            breaks(paid.outage),
          ),
        ],
      },
    ],
    explanation:
      'An open breaker bets that the next call would fail too. With 30 % lost, 9 failures in 10 are very rare, but a dead service gets there in about a second. Test the bet often: each probe makes only one customer wait.',
  },
);
