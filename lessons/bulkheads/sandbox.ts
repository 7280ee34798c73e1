import { anyOf, defineSandbox, not, now, run, say, used } from '#/course/author';
import {
  areCustomersOffline,
  hasBlockedWorkers,
  liveShop,
  noOrderFails,
  noPizza,
  noReviewFails,
  touchesOrders,
} from './shop';

const hasWall = now.params({ layout: 'split' });
const isRepaired = run.hasFacts({ isBlocked: false, isLossy: false, linkDelayMs: 0 });
const areVisitorsOffline = now.node('readers', { status: 'crashed' });
const areReviewsSlow = anyOf(not(now.params({ heavyFactor: 1 })), used('delay reviews'));
const areReviewsStuck = [hasWall, noOrderFails, hasBlockedWorkers(3)];
const freesWorkers = [
  run.inOrder({ type: 'dropped', to: 'reviews' }, { type: 'crashed', node: 'shop' }),
  not(hasBlockedWorkers(1)),
  isRepaired,
  run.measures('goodput', [10, 12], { node: 'readers', atLeast: 15 }),
];

export default defineSandbox({
  ...liveShop,
  replays: 'stop-the-orders',
  attack: ['slider 40'],
  rules: 'Try to stop your pizza orders now.',
  healthy: 'Orders and reviews each have three workers, which is enough for both.',
  variant: { knobs: { slower: 1, pools: 'split' } },
  switches: [{ id: 'bulkhead', label: 'Bulkhead', off: { knobs: { pools: 'shared' } } }],
  outcomes: [
    {
      when: [not(noOrderFails)],
      text: '{failed orders} of {orders} orders unconfirmed',
      status: 'violated',
      reaction: noPizza,
    },
    { when: [areCustomersOffline], text: 'The customers are offline', status: 'degraded' },
    { when: [noReviewFails, areVisitorsOffline], text: 'The visitors are offline', status: 'degraded' },
    { when: [noReviewFails], text: 'No request failed', status: 'ok' },
    { when: [noOrderFails], text: 'Only requests for reviews failed', status: 'degraded' },
  ],
  reasons: [
    say(
      'The restart freed the waiting workers, but the shop took no orders while down. A timeout would be cheaper.',
      ...freesWorkers,
    ),
    say(
      'All workers are in one server. A wall inside it can’t help while the whole shop is down.',
      not(noOrderFails),
      hasWall,
      run.has({ type: 'crashed', node: 'shop' }),
    ),
    say(
      'A fault was on the orders’ own path. The wall protects them only from the reviews.',
      not(noOrderFails),
      hasWall,
      touchesOrders,
    ),
    say(
      'Without the wall, workers wait for ever for lost reviews, and too few are left for orders.',
      not(noOrderFails),
      not(hasWall),
      hasBlockedWorkers(4),
    ),
    say(
      'Without the wall, reviews took the workers, and orders waited in the same queue.',
      not(noOrderFails),
      not(hasWall),
      not(touchesOrders),
    ),
    say('They send no orders until you restart them.', noOrderFails, areCustomersOffline),
    say('They ask for no reviews until you restart them.', noOrderFails, noReviewFails, areVisitorsOffline),
    say(
      'Three workers wait for ever for lost reviews. The wall limits how many wait, but not for how long.',
      ...areReviewsStuck,
    ),
    say(
      'Every request that was sent found a worker, and got its answer within 1 s.',
      noOrderFails,
      noReviewFails,
    ),
    say(
      'Some visitors’ requests never reached the shop, so they took no worker.',
      noOrderFails,
      run.has({ type: 'dropped', from: 'readers' }),
      not(areReviewsSlow),
    ),
    say(
      'The reviews filled their own three workers and their queue. They couldn’t take those of the orders.',
      noOrderFails,
      hasWall,
      run.has({ type: 'sent', kind: 'rejection', to: 'readers' }),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Keep the orders going, but make reviews stay broken after you repair your fault.',
      when: [...areReviewsStuck, isRepaired],
      hint: 'The shop calls Reviews without a timeout. Crash Reviews, and then restart it.',
      solution: ['crash reviews from 3000ms to 4000ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Let workers wait for lost reviews. Then make the reviews work again.',
      when: freesWorkers,
      hint: 'Only a restart of the shop ends that wait. Crash it after Reviews is back, and keep the slider at 1×.',
      solution: ['crash reviews from 3000ms to 4000ms', 'crash shop from 6000ms to 6500ms'],
    },
  ],
});
