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
import { withPhotos } from './scenario';
import {
  areCustomersOffline,
  hasBlockedWorkers,
  hasWall,
  liveShop,
  noOrderFails,
  noPizza,
  noReviewFails,
  rejectsOrder,
  rejectsReview,
  reviewsHoldWorkers,
  scenario,
  touchesOrders,
  wallHolds,
} from './shop';
import { chart, failuresChart } from './timeline';

/** A burst of orders at 12 s would hide the idle workers in the last frame. */
const calmEnding = { ...scenario, stop: { atUs: 11 * second } };

const ordersFail = run.counts('failed orders', { atLeast: 100 });

const orders = { number: 'failed orders', label: 'Failed orders', atMost: 5 };
const reviews = { number: 'visitors without reviews', label: 'Failed reviews', atMost: 5 };

const WORKERS = 8;

export default definePuzzles(
  {
    kind: 'live',
    id: 'stop-the-orders',
    title: 'Stop the pizza orders',
    situation:
      'In Sam’s online shop, six workers each handle one request at a time: a pizza order, or a visitor’s request for reviews. Only the reviews need another service.',
    rules: 'Make 100 orders fail. Don’t touch the customers, the shop, or the link between them.',
    concept: 'Pool exhaustion',
    hints: [
      'Orders need no reviews. What do they share with them?',
      'A worker that has asked for a review waits for it. Make that take long.',
    ],
    ...liveShop,
    variant: { knobs: { slower: 1 } },
    healthy: 'Each request takes about 50 ms, so a worker is soon free for the next.',
    goal: [ordersFail, not(touchesOrders)],
    solution: ['slider 40'],
    outcomes: [
      { when: [areCustomersOffline], text: 'The customers are offline.', status: 'degraded' },
      { when: [noOrderFails, noReviewFails], text: 'No request failed.', status: 'ok' },
      { when: [noOrderFails], text: 'No order failed.', status: 'degraded' },
      {
        when: [not(noOrderFails)],
        text: '{failed orders} of the orders failed.',
        status: 'degraded',
        reaction: noPizza,
      },
    ],
    explanations: [
      {
        ...say(
          'The workers wait for reviews that will never come. Orders need no reviews, but they need a worker.',
          hasBlockedWorkers(4),
        ),
        keyMoment: reviewsHoldWorkers,
      },
      {
        ...say(
          'The workers spent their time waiting for reviews. Orders need no reviews, but they need a worker.',
        ),
        keyMoment: reviewsHoldWorkers,
      },
    ],
    misses: [
      say(
        'You touched the orders’ own path, which doesn’t count. Remove that fault, and try another part.',
        touchesOrders,
      ),
      say(
        'Fewer visitors reached the shop, which left more workers for orders. Let the visitors in.',
        anyOf(run.has({ type: 'crashed', node: 'readers' }), run.has({ type: 'dropped', from: 'readers' })),
      ),
      say('Every order still found a free worker in time. What could keep the workers busy?', noOrderFails),
      say('At times, all workers were busy, but most orders still got one. Can you hold them for longer?'),
    ],
  },
  {
    kind: 'defend',
    id: 'keep-the-orders-going',
    title: 'Keep the orders going',
    situation:
      'A shop gets 30 orders and 30 review requests per second. An order holds a worker for 50 ms. Today, a review holds one for 2 s. Everybody waits at most 1 s.',
    rules: 'A review now takes 2 s, and you can’t change that. Let at most 5 orders fail.',
    concept: 'Bulkhead',
    hints: [
      'Each second, 30 visitors arrive, and each holds a worker for 2 s. How many workers is that?',
      'Reviews will take every worker that they are allowed to take.',
    ],
    scenario,
    variant: { knobs: { slower: 1 } },
    chart,
    choices: [
      sliderChoice('Workers', [6, 12, 18, 24], 6, (workers) => [
        String(workers),
        { knobs: { workers, 'for-reviews': workers / 2 } },
      ]),
      {
        label: 'Rule',
        options: [
          { id: 'oldest', label: 'Oldest first', variant: {} },
          { id: 'newest', label: 'Newest first', variant: { params: { order: 'last in, first out' } } },
          { id: 'split', label: 'Two teams', variant: { knobs: { pools: 'split' } } },
          { id: 'none', label: 'No queue', variant: { params: { queueCapacity: 0 } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Slow reviews',
        variant: { knobs: { slower: 40 } },
        limits: [orders],
        outcomes: [
          {
            when: [breaks(orders)],
            text: 'Too many orders failed',
            status: 'degraded',
            reaction: noPizza,
          },
          { when: [noOrderFails], text: 'No order failed', status: 'ok' },
        ],
        failures: [
          say(
            'Orders now fail at once instead of waiting. But reviews still take nearly all {workers} workers.',
            breaks(orders),
            now.params({ queueCapacity: 0 }),
          ),
          say(
            'Half of the newest requests are reviews too. Each worker soon gets one, and is gone for 2 s.',
            breaks(orders),
            now.params({ order: 'last in, first out' }),
          ),
          say(
            'Reviews took nearly all {workers} workers. At 30 per second and 2 s each, they would keep 60 busy.',
            breaks(orders),
          ),
        ],
        success: 'Orders have their own workers and queue, which reviews can’t take.',
        keyMoments: [reviewsHoldWorkers, wallHolds],
      },
    ],
    explanation:
      'Slow reviews take every worker that they can get. With a wall between two pools, even three workers are enough for the orders.',
  },
  {
    kind: 'defend',
    id: 'divide-eight-workers',
    replaces: ['place-the-wall', 'size-the-pools', 'divide-the-workers'],
    title: 'Divide eight workers',
    situation:
      'A shop gets 30 orders and 30 review requests per second, and has separate workers for each. An order holds a worker for 50 ms, and a review for 150 ms.',
    rules: 'Divide the eight workers so that at most 5 orders and 5 reviews fail.',
    concept: 'Little’s law',
    hints: [
      'Busy workers = requests per second × seconds per request.',
      'Requests come unevenly, so each side needs more workers than its average.',
    ],
    scenario: calmEnding,
    chart: failuresChart,
    choices: [
      sliderChoice('Orders : reviews', [1, 2, 3, 4, 5, 6, 7], 5, (forOrders) => [
        `${forOrders} : ${WORKERS - forOrders}`,
        withPhotos(forOrders, WORKERS - forOrders),
      ]),
    ],
    trials: [
      {
        title: 'A normal day',
        limits: [orders, reviews],
        outcomes: [
          {
            when: [breaks(orders)],
            text: 'Too many orders failed',
            status: 'degraded',
            reaction: noPizza,
          },
          { when: [breaks(reviews)], text: 'Too many reviews failed', status: 'degraded' },
          { when: [not(breaks(reviews))], text: 'Enough workers for both', status: 'ok' },
        ],
        failures: [
          say(
            'Orders have too few workers, and the idle workers for reviews aren’t allowed to help.',
            breaks(orders),
          ),
          say(
            'Reviews have too few workers, and the idle workers for orders aren’t allowed to help.',
            breaks(reviews),
          ),
        ],
        success: 'On average, orders need 1.5 workers and reviews need 4.5. Both teams have more.',
        keyMoments: [
          keyMoment(
            { after: { ...rejectsOrder, nth: 6 } },
            'The orders’ queue is full, and the other team can’t help.',
            hasWall,
          ),
          keyMoment(
            { after: { ...rejectsReview, nth: 6 } },
            'The reviews’ queue is full, and the other team can’t help.',
            hasWall,
          ),
        ],
      },
    ],
    explanation:
      'Orders keep 30 × 0.05 = 1.5 workers busy, and reviews 30 × 0.15 = 4.5. Size each pool by its load, not by its importance, and add some spare.',
  },
);
