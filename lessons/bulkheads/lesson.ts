import { answer, ask, claim, exhibit, numbers, option, possibility, run } from '#/course/author';
import * as variants from './scenario';
import { chart } from './timeline';

export const claims = [
  claim.run(
    'more-workers',
    { knobs: { workers: 24 } },
    {
      text: 'Even with 24 shared workers, slow reviews make many orders fail.',
      checks: numbers({ 'failed orders': { atLeast: 100 } }),
    },
  ),
];

export const quiz = [
  ask.predict('mild-slowdown', 'Reviews that are a little slow', variants.withSlowdown(4), {
    situation:
      'Six shared workers get 30 orders and 30 review requests per second. Each takes 50 ms, and up to 20 can queue. Soon, reviews will slow down to 200 ms.',
    question: 'How many orders fail?',
    section: 'A wall limits what slow work can take',
    hints: ['Busy workers = requests per second × seconds per request. Add up orders and reviews.'],
    reason: 'Orders start to fail when all features together need more workers than the shared pool has.',
    pauseBefore: { type: 'command', verb: 'set' },
    chart,
    isScale: true,
    options: [
      option('none', 'None of them', numbers({ 'failed orders': 0 }))
        .because(
          'Reviews need 30 × 0.2 = 6 workers, and orders 1.5. That is more than the pool has, so the shared queue overflows.',
        )
        .rightIf('orders have three workers of their own', variants.mildSlowdownSeparatePools),
      option('some', 'Some of them', numbers({ 'failed orders': { atLeast: 1, atMost: 100 } })).because(
        'The shop needs 7.5 workers, and has 6. Most orders still get through, but some find the queue full.',
      ),
      option('most', 'Almost all', numbers({ 'failed orders': { atLeast: 200 } }))
        .because(
          'Reviews need 30 × 0.2 = 6 workers, and orders 1.5. Six workers can do most of that, so only the excess fails.',
        )
        .rightIf('a review takes 2 s', variants.sharedPool),
    ],
    twin: {
      difference: 'the shop has 12 workers, and a review takes 500 ms',
      variant: variants.largerPoolSlowerReviews,
      changes: ['workers', 'slower'],
      situation:
        'Twelve shared workers get 30 orders and 30 review requests per second. Each takes 50 ms, and up to 20 can queue. Soon, reviews will slow down to 500 ms.',
      question: 'How many orders fail from then on?',
      isScale: true,
      options: [
        option('none-fails', 'Not a single one', numbers({ 'failed orders': 0 })),
        option('fifth-fails', 'About a fifth', numbers({ 'failed orders': { atLeast: 20, atMost: 100 } })),
        option('most-fail', 'About two thirds', numbers({ 'failed orders': { atLeast: 140, atMost: 200 } })),
        option('nearly-all-fail', 'Nearly all', numbers({ 'failed orders': { atLeast: 220 } })),
      ],
      key: 'fifth-fails',
      because:
        'Reviews need 30 × 0.5 = 15 workers, and orders 1.5. Twelve can do most of that, and the full queue rejects the rest, orders too.',
    },
  }),
  ask.transfer('shared-connections', 'A bulkhead with a leak', {
    situation:
      'A request holds one database connection while it runs. When exports get slow, checkout hangs too, although the database has spare capacity.',
    question: 'Which change protects checkout, no matter how slow exports get?',
    exhibit: exhibit.config('server.yaml', [
      'worker_pools:',
      '  checkout: 20',
      '  exports: 20',
      'database:',
      '  # shared by all workers',
      '  max_connections: 15',
    ]),
    section: 'A wall limits what slow work can take',
    hints: ['The workers are separate. What else can slow exports use up?'],
    reason: 'A bulkhead must divide every resource that can run out, not only the workers.',
    options: [
      answer('more-workers', 'Give checkout 40 workers instead of 20.').wrong(
        'Checkout doesn’t lack workers. The new workers would wait for the same connections.',
      ),
      answer('more-connections', 'Raise the shared limit to 20 connections.').wrong(
        'Twenty slow exports can hold all 20 connections.',
      ),
      answer('limit', 'Let exports hold at most 5 connections.').right(
        'No matter how slow the exports get, 10 connections remain for checkout.',
      ),
      answer('client-timeout', 'Make browsers give up on exports sooner.').wrong(
        'The browser leaves, but the export goes on and keeps its connection.',
      ),
    ],
  }),
  ask.transfer('pool-size', 'How many workers will wait?', {
    replaces: ['counter', 'hung-counter'],
    situation:
      'This server has 100 shared workers. A worker waits for the whole of each call. The tax service slows down to 2 s per call, and traffic stays the same.',
    question: 'How many workers do tax calls then keep busy, on average?',
    exhibit: exhibit.log('Outgoing calls on a normal day', [
      'service  calls/s  time per call',
      'search       200          20 ms',
      'tax           20          50 ms',
      'email          5         200 ms',
    ]),
    section: 'A wall limits what slow work can take',
    hints: ['Busy workers = requests per second × seconds per request.'],
    reason: 'Little’s law tells you how much of a pool one slow dependency will take.',
    isScale: true,
    options: [
      answer('forty', '40').right(
        '20 calls per second × 2 s = 40 workers. On a normal day, tax calls need only one.',
      ),
      answer('forty-five', '45').wrong('That also counts the workers that wait for search and email.'),
      answer('hundred', '100').wrong(
        'A slow service takes the whole pool only if rate × time reaches the pool’s size. Here, that takes 5 s per call.',
      ),
    ],
  }),
  ask.breakingPoint('move-the-wall', 'Giving reviews more workers', variants.withReviewWorkers, {
    situation:
      'A shop has 14 workers, in separate pools for orders and reviews. It gets 30 of each per second. An order takes 120 ms, and today a review takes 2.4 s, so Sam moves workers to the reviews.',
    question: 'What is the smallest number of review workers at which orders fail?',
    chart,
    section: 'A pool’s size follows from its load',
    hints: ['How many workers do the orders keep busy? Do slow reviews change that?'],
    reason:
      'Orders keep 30 × 0.12 = 3.6 workers busy, so they need 4 of the 14. With separate pools, it doesn’t matter how slow the reviews are.',
    label: 'Workers for reviews',
    unit: '',
    from: 1,
    to: 12,
    step: 1,
    key: 11,
    mistakes: { 'gives each pool half': 7, 'rounds the orders’ workers down': 12 },
    safe: {
      text: 'No order fails',
      checks: [run.counts('failed orders', 0)],
      because: 'That leaves at least 4 workers for the orders, and slow reviews can’t take those.',
    },
    broken: {
      text: 'Some orders fail',
      checks: [run.counts('failed orders', { atLeast: 20 })],
      because:
        'Fewer are enough: 11 leave 3 workers for the orders, and those can handle only 25 per second.',
    },
  }),
  ask.possibilities('ads-counter', 'A counter as a bulkhead', {
    question:
      'A server has 20 shared workers, and each waits for its call. `fetchAds` has no timeout. Five calls to it hang, and will never return.',
    section: 'A wall limits what slow work can take',
    hints: ['What is `active` now? What has to happen before it goes down?'],
    reason:
      'A bulkhead limits how many workers a dependency can hold. Only a timeout limits how long it holds them.',
    exhibit: exhibit.code('ads.ts', [
      'let active = 0; // shared by all workers',
      'async function getAds() {',
      '  if (active >= 5) return NO_ADS;',
      '  active++;',
      '  try {',
      '    return await fetchAds();',
      '  } finally {',
      '    active--;',
      '  }',
      '}',
    ]),
    items: [
      possibility('pages', 'Can the server still serve pages that call `getAds`?').yes(
        'Further calls return on line 3 at once. The other 15 workers serve pages without ads.',
      ),
      possibility(
        'still-missing',
        'The ad service is ready for new calls again. Are the ads still missing?',
      ).yes('The five old calls never reach line 8, so they keep their places, and no new call is sent.'),
    ],
  }),
];
