import { defineSandbox, not, now, run, say, second } from '#/course/author';
import {
  allPay,
  complaint,
  hasBreaker,
  hasLongSilence,
  hasPaymentsCrashed,
  hasShopCrashed,
  liveShop,
  losesNothing,
  lostSales,
  manyWait,
  nobodyWaits,
} from './shop';
import { chart } from './timeline';

const LONG_PAUSE = { breakerOpenUs: 60 * second };

const hasOpened = [hasBreaker, run.counts('failed at once', { atLeast: 1 })];
const stopsNoCall = run.counts('failed at once', 0);
const isBlocked = run.hasFacts({ isBlocked: true });
const isIn = (mode: string) => now.node('shop', { state: { breaker: { mode } } });
const hasTimeToReply = run.counts('linkDelayMs', { atMost: 300 });
const staysOpen = [isIn('open'), now.params(LONG_PAUSE), not(isBlocked), hasTimeToReply];
const opensByChance = [
  ...hasOpened,
  not(hasPaymentsCrashed),
  run.has({ type: 'command', verb: 'cut' }, 0),
  run.has({ type: 'dropped', reason: 'lost' }, { atLeast: 5 }),
  not(hasShopCrashed),
  now.node('shop', { state: { lateReplies: 0 } }),
];
const opensForLateReplies = [...hasOpened, losesNothing, not(hasPaymentsCrashed)];

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  chart,
  replays: 'wait-for-an-error',
  attack: ['crash payments'],
  rules: 'Try to keep your customers waiting now.',
  healthy: 'Every call succeeds, so the breaker stays closed.',
  variant: { knobs: { down: 0, breaker: true }, params: { breakerFailures: 9 } },
  switches: [
    { id: 'breaker', label: 'Breaker', off: { knobs: { breaker: false } } },
    { id: 'probe', label: 'Open 1 s, not 60 s', off: { params: LONG_PAUSE } },
  ],
  outcomes: [
    { when: [allPay], text: 'Everybody paid', status: 'ok' },
    {
      when: [hasLongSilence],
      text: '{failed after a wait} customers waited for an error',
      status: 'violated',
      reaction: complaint,
    },
    {
      when: [manyWait, stopsNoCall],
      text: 'Only {share} % of the customers paid',
      status: 'violated',
      reaction: complaint,
    },
    { when: staysOpen, text: 'Payments runs, but nobody can pay', status: 'violated', reaction: lostSales },
    {
      when: hasOpened,
      text: '{failed after a wait} timed out, {failed at once} failed fast',
      status: 'degraded',
    },
    { when: [not(allPay)], text: '{share} % of the customers paid', status: 'degraded' },
  ],
  reasons: [
    say('Every reply came within the 0.5 s that the shop waits.', allPay),
    say(
      'Without a breaker, the shop sent every hopeless call, and each blocked a thread for 0.5 s.',
      hasLongSilence,
      not(hasBreaker),
    ),
    say(
      'The breaker stays open for 60 s. It sends no probe, so it can’t notice that calls could succeed.',
      ...staysOpen,
    ),
    say(
      'No customer can pay while the shop itself is down. A breaker can’t change that.',
      hasShopCrashed,
      nobodyWaits,
    ),
    say(
      'To the breaker, a late reply is a failure too. But the calls that timed out still charged their cards.',
      ...opensForLateReplies,
    ),
    say(
      'Only some messages were lost, but enough to open the breaker. It stopped good calls too.',
      ...opensByChance,
    ),
    say(
      'The breaker opened, so few calls blocked a thread. Later, a probe got a reply, and it closed.',
      ...hasOpened,
      isIn('closed'),
      not(hasShopCrashed),
    ),
    say(
      'The breaker frees the threads, but repairs nothing. End your fault, so that customers can pay.',
      ...hasOpened,
      isBlocked,
    ),
    say(
      'So many calls timed out that the breaker opened. While it was open, calls failed without a wait.',
      ...hasOpened,
    ),
    say('Some customers found the shop down, and {failed after a wait} waited for an error.', hasShopCrashed),
    say(
      '{failed after a wait} waited for an error. But too few calls failed together to open the breaker.',
      hasBreaker,
      stopsNoCall,
      isIn('closed'),
    ),
    say('Without a breaker, the shop sent every call, and {failed after a wait} timed out.', not(hasBreaker)),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make 50 customers wait for an error, while the breaker stays closed.',
      when: [hasBreaker, manyWait, stopsNoCall],
      hint: 'The breaker opens only if 9 of the last 10 calls fail. Let fewer fail, but for the whole run.',
      solution: ['slider 35'],
    },
    {
      id: 'sandbox-2',
      text: 'Open the breaker, although Payments answers every call that is sent.',
      when: opensForLateReplies,
      hint: 'The shop waits 0.5 s. What does the breaker count if a reply comes after that?',
      solution: ['delay shop payments 300ms'],
    },
  ],
});
