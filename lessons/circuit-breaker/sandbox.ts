import { allOf, anyOf, defineSandbox, keyMoment, not, now, run, say, second } from '#/course/author';
import {
  allPay,
  complaint,
  failsFastAfter,
  hasBreaker,
  hasPaymentsCrashed,
  hasShopCrashed,
  isIn,
  keepsCalling,
  liveShop,
  losesNothing,
  lostSales,
  manyWait,
  missesRecovery,
  nobodyWaits,
} from './shop';
import { chart } from './timeline';

const LONG_PAUSE = { breakerOpenUs: 60 * second };

const hasOpened = [hasBreaker, run.counts('failed at once', { atLeast: 1 })];
const stopsNoCall = run.counts('failed at once', 0);
const isBlocked = run.hasFacts({ isBlocked: true });
/** These failures would have opened the breaker. */
const sendsHopelessCalls = [
  not(hasBreaker),
  anyOf(
    run.counts('timeouts in a row', { atLeast: 20 }),
    allOf(manyWait, run.counts('timeouts in a row', { atLeast: 9 })),
  ),
];
const hasTimeToReply = run.counts('linkDelayMs', { atMost: 300 });
const hasNoLateReply = now.node('shop', { state: { lateReplies: 0 } });
const staysOpen = [isIn('open'), now.params(LONG_PAUSE), not(isBlocked), hasTimeToReply];
const opensByChance = [
  ...hasOpened,
  not(hasPaymentsCrashed),
  run.has({ type: 'command', verb: 'cut' }, 0),
  run.has({ type: 'dropped', reason: 'lost' }, { atLeast: 5 }),
  not(hasShopCrashed),
  hasNoLateReply,
];
const opensForLateReplies = [...hasOpened, losesNothing, not(hasPaymentsCrashed)];

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  chart,
  replays: 'wait-for-an-error',
  attack: ['crash payments'],
  rules: 'Try to make 50 customers wait.',
  healthy: 'Every call succeeds, so the breaker stays closed.',
  variant: { knobs: { down: 0, breaker: true }, params: { breakerFailures: 9, retries: 1 } },
  switches: [
    {
      id: 'breaker',
      label: 'Circuit breaker',
      off: { knobs: { breaker: false } },
      attack: ['off breaker', 'off retry', 'delay shop payments 300ms'],
      round: {
        goal: 'The shop has no breaker. Make 50 customers wait for an error.',
        start: ['off breaker', 'off retry', 'delay shop payments 40ms'],
        prompt: 'Payments keeps running, but its link is slow for 5 s. Raise the delay with the slider.',
        misses: [
          say('Every reply still came within the timeout of 0.5 s. Add more delay.', allPay),
          say(
            'Most replies still came in time, and only {failed after a wait} calls timed out. Add a little more delay.',
            not(nobodyWaits),
          ),
        ],
        breaks: [
          {
            ...say(
              'The replies came too late, but the shop kept calling. Each new customer blocked a thread for the full 0.5 s.',
              losesNothing,
            ),
            keyMoment: keepsCalling,
          },
        ],
        cures: [
          {
            ...say(
              'Late replies opened the breaker, so {failed at once} calls failed fast. The price: a few of those would have worked.',
              ...opensForLateReplies,
            ),
            keyMoment: keyMoment(
              { after: { type: 'note', node: 'shop', nth: 30 } },
              'The breaker is open, so new calls block no thread.',
              isIn('open'),
            ),
          },
        ],
      },
    },
    {
      id: 'probe',
      label: 'Probe after 1 s',
      off: { params: LONG_PAUSE },
      attack: ['off probe', 'off retry', 'crash payments'],
      round: {
        goal: 'This breaker has the library’s setting: it stays open for 60 s.',
        prompt: 'Payments is down for only 5 s. Watch whether customers can pay after that.',
        harm: staysOpen,
        breaks: [
          {
            ...say(
              'Payments is back, but an open breaker sends no call, so it can’t notice. Nobody can pay for a minute.',
              ...staysOpen,
            ),
            keyMoment: missesRecovery,
          },
        ],
        cures: [
          {
            ...say(
              'The breaker sent a probe after each pause, until one succeeded. The price: each failed probe made a customer wait.',
              ...hasOpened,
              isIn('closed'),
              hasPaymentsCrashed,
            ),
            keyMoment: keyMoment(
              { before: { type: 'delivered', kind: 'answer', nth: 17 } },
              'Payments has answered a probe, so the breaker will close.',
              isIn('half-open'),
            ),
          },
        ],
      },
    },
    {
      id: 'retry',
      label: 'Retry once',
      off: { params: { retries: 0 } },
      attack: ['off retry', 'slider 40'],
      round: {
        goal: 'The breaker works. Make 50 customers wait for an error anyway.',
        start: ['off retry'],
        prompt:
          'The breaker opens at 9 failures in 10, and nothing is retried. Lose requests with the slider.',
        misses: [
          say('No request was lost, so no call failed.', allPay),
          say('Only {failed after a wait} calls timed out. Lose more requests.', stopsNoCall),
        ],
        cures: [
          say(
            'Random losses need a retry, not a breaker. Many second tries worked. The price: those customers waited 0.5 s longer.',
            stopsNoCall,
          ),
          say(
            'Fewer customers waited for an error. But at this loss, the breaker also opened, and stopped good calls too.',
            ...hasOpened,
          ),
        ],
      },
    },
  ],
  guarantee: {
    text: 'Fewer than 50 customers wait for an error',
    keptIf: not(manyWait),
    failures: [{ ...say('{failed after a wait} customers waited for an error'), reaction: complaint }],
  },
  price: {
    text: 'Every customer can pay',
    keptIf: allPay,
    failures: [
      { ...say('The breaker blocked a running service', ...staysOpen), reaction: lostSales },
      say('Only {share} % of payments were confirmed'),
    ],
  },
  reasons: [
    say(
      'Every reply came within 0.5 s, so there was no failure to count. What if replies took longer?',
      allPay,
      hasNoLateReply,
      losesNothing,
    ),
    say('Messages were lost, but each retry got through.', allPay, hasNoLateReply),
    say(
      'Replies were late, so the shop retried. All could pay, but without an idempotency key, a retry can charge twice.',
      allPay,
    ),
    {
      ...say(
        'Call after call timed out. Without a breaker, the shop kept sending, and each blocked a thread for 0.5 s.',
        ...sendsHopelessCalls,
        manyWait,
      ),
      keyMoment: keepsCalling,
    },
    {
      ...say(
        'The breaker opened only after many timeouts, because it needs 9 failures in 10 calls. Now it stays open for 60 s.',
        ...staysOpen,
        manyWait,
      ),
      keyMoment: missesRecovery,
    },
    {
      ...say(
        'The breaker stays open for 60 s. It sends no probe, so it can’t notice that calls could succeed.',
        ...staysOpen,
      ),
      keyMoment: missesRecovery,
    },
    say(
      'No customer can pay while the shop itself is down. Keep the shop running, and stop only Payments.',
      hasShopCrashed,
      nobodyWaits,
    ),
    {
      ...say(
        'To the breaker, a late reply is a failure too. But the calls that timed out still charged their cards.',
        ...opensForLateReplies,
      ),
      keyMoment: failsFastAfter(25),
    },
    say(
      'A breaker is meant for an outage. With only some messages lost, it let many calls time out, and stopped good ones too.',
      ...opensByChance,
      manyWait,
    ),
    say(
      'Only some messages were lost, but enough to open the breaker. It stopped good calls too.',
      ...opensByChance,
    ),
    {
      ...say(
        '{failed after a wait} customers waited, but {failed at once} got their error at once. Later, a probe closed the breaker.',
        ...hasOpened,
        isIn('closed'),
        not(hasShopCrashed),
      ),
      keyMoment: failsFastAfter(48),
    },
    say(
      'The breaker frees the threads, but repairs nothing. End your fault, so that customers can pay.',
      ...hasOpened,
      isBlocked,
    ),
    say(
      'Nearly all recent calls had timed out. While the breaker was open, calls failed without a wait.',
      ...hasOpened,
    ),
    say(
      'No customer can pay while the shop itself is down. At other times, {failed after a wait} waited for an error.',
      hasShopCrashed,
    ),
    {
      ...say(
        'The breaker is meant for an outage. It never saw 9 failures in 10 calls, so it let every failing call time out.',
        hasBreaker,
        stopsNoCall,
        manyWait,
      ),
      keyMoment: keepsCalling,
    },
    say(
      'Some calls timed out, but never 9 in 10. The breaker is meant for an outage, so it stayed closed.',
      hasBreaker,
      stopsNoCall,
      isIn('closed'),
    ),
    say(
      'Without a breaker, the shop sent every call, and {failed after a wait} customers waited for an error.',
      not(hasBreaker),
    ),
  ],
});
