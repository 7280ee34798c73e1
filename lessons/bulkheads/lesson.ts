import { answer, ask, claim, defineStory, exhibit, numbers, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** Within a third of a second, all six workers are blocked on reviews. */
export const story = defineStory(variants.sharedPool, [
  step(
    'The reviews get slow',
    { type: 'command', verb: 'set' },
    { asks: 'How many orders will fail?' },
  ).caption('A review now takes 2 s instead of 50 ms. Orders don’t use the review service.'),
  step(
    'All six workers wait',
    { type: 'sent', kind: 'lookup', from: 'shop', nth: 81 },
    { pointsAt: ['shop', 'reviews'] },
  ).caption(
    'A worker finishes an order in a moment, but a review keeps it for 2 s. After 0.3 s, reviews hold all six workers.',
  ),
  step('Orders find no worker', {
    type: 'timer fired',
    node: 'customers',
    name: 'timeout of call 94',
  }).caption(
    'Orders need no reviews, but they need a worker. They wait in the same queue, and bounce off when it is full.',
  ),
  step(
    'Slow reviews have stopped the orders',
    { type: 'sent', kind: 'request', from: 'customers', nth: 280 },
    { answers: true },
  ).caption(
    'A worker that becomes free soon takes another review. Orders and reviews fail together, because they share the workers.',
  ),
]);

export const tasks = [
  {},
  { knobs: { pools: 'split' } },
  {
    knobs: { pools: 'shared', slower: 1 },
    commands: [{ verb: 'rule', nodes: ['shop', 'reviews'] }],
    numbers: { 'failed orders': [1, 1000] },
  },
  {
    knobs: { pools: 'split' },
    commands: [{ verb: 'crash', nodes: ['reviews'] }],
    numbers: { 'failed orders': [0, 0], orders: [300, 1000] },
  },
];

export const prediction = ask.predict('slow-reviews', 'Orders while reviews are slow', variants.sharedPool, {
  question:
    'Six workers handle 30 orders and 30 visitors per second. From 3 s on, a review takes 2 s. Orders don’t use the review service. How many of them fail from then on?',
  section: 'One slow service takes all the workers',
  isScale: true,
  hints: [
    'What does a worker do while it waits for reviews?',
    'How long does it take until six visitors have come?',
  ],
  reason: 'Slow requests hold their workers for longer, so they end up with the whole pool.',
  options: [
    option('none', 'None', numbers({ 'failed orders': 0 }))
      .because('Orders don’t need reviews, but they need the same workers.', 'features-fail-independently')
      .rightIf('orders have three workers of their own', variants.separatePools),
    option('some', 'A few', numbers({ 'failed orders': { atLeast: 1, atMost: 100 } }))
      .because('Reviews don’t stop at their half of the workers. They would keep 60 busy.')
      .rightIf('a review takes only 200 ms', variants.withSlowdown(4)),
    option('most', 'Almost all', numbers({ 'failed orders': { atLeast: 200 } })).because(
      'All six workers are waiting for reviews nearly all the time.',
    ),
  ],
});

export const claims = [
  claim.run(
    'three-shared',
    { knobs: { workers: 3, slower: 1 } },
    {
      text: 'While nothing is slow, three shared workers serve nearly all customers and visitors.',
      checks: numbers({ 'failed orders': { atMost: 15 }, 'visitors without reviews': { atMost: 15 } }),
    },
  ),
];

export const quiz = [
  ask.predict('mild-slowdown', 'Reviews that are a little slow', variants.withSlowdown(4), {
    question:
      'The six workers are shared. This time reviews get only 4× slower at 3 s, so a review takes 200 ms. 30 visitors come per second. How many orders fail from then on?',
    section: 'More workers don’t save you',
    isScale: true,
    hints: [
      'How many workers do 30 visitors per second keep busy, if each takes 200 ms?',
      'Reviews alone need about six workers. Orders need a little more.',
    ],
    reason:
      'Reviews now need about as many workers as the shop has. Even a mild slowdown can use up a shared pool.',
    options: [
      option('none', 'None of them', numbers({ 'failed orders': 0 }))
        .because(
          'Orders don’t need reviews, but they need the same workers, and reviews keep about six busy.',
          'features-fail-independently',
        )
        .rightIf('orders have three workers of their own', variants.separatePools),
      option('some', 'Some of them', numbers({ 'failed orders': { atLeast: 1, atMost: 100 } })).because(
        'The shop gets slightly more work than six workers can do. Most orders still get through, but not all.',
      ),
      option('most', 'Almost all', numbers({ 'failed orders': { atLeast: 200 } }))
        .because('Each worker is free again after 200 ms, so the shop still handles most of its requests.')
        .rightIf('reviews get 40× slower', variants.sharedPool),
    ],
  }),
  ask.predict('all-answers', 'Answers with separate workers', variants.separatePools, {
    question:
      'Three workers are for reviews, and three for orders. Reviews get 40× slower at 3 s. From then on, how many of all customers and visitors get an answer?',
    section: 'Give reviews workers of their own',
    isScale: true,
    hints: [
      'There are as many customers as visitors.',
      'What happens to the orders? And what happens to the reviews?',
      'Separate workers save the orders, but not the reviews.',
    ],
    reason: 'A bulkhead doesn’t repair what is broken. It keeps the rest working.',
    options: [
      option('nothing', 'Almost none', run.measures('goodput', [5, 10], { atMost: 10 }))
        .because('Three workers never touch reviews, so they go on taking orders.')
        .rightIf('all workers are shared', variants.sharedPool),
      option('half', 'About half', run.measures('goodput', [5, 10], { atLeast: 24, atMost: 36 })).because(
        'Customers still get their answers. Visitors don’t.',
      ),
      option('everything', 'Almost all', run.measures('goodput', [5, 10], { atLeast: 50 }))
        .because('The reviews are still slow, and visitors leave after 1 s.')
        .rightIf('reviews don’t get slow', variants.withSlowdown(1)),
    ],
  }),
  ask.predict('good-day', 'Separate workers on a quiet day', variants.withSplitPoolsNoSlowdown(3, 1), {
    question:
      'On a quiet day, nothing gets slow, and the shop has only 3 workers. Shared, they serve nearly all customers and visitors. Now 2 of them take only orders, and 1 only reviews. What happens?',
    section: 'Separate workers can’t help each other',
    hints: [
      '30 visitors arrive per second, and reviews take 50 ms.',
      'How many visitors can a single worker serve in a second?',
      'One worker can serve 20 visitors per second, even if a worker for orders is free.',
    ],
    reason: 'Separate workers can’t help each other. So you need more of them.',
    options: [
      option(
        'nothing',
        'Nearly all visitors see reviews.',
        numbers({ 'visitors without reviews': { atMost: 5 } }),
      )
        .because('The one worker for reviews has too much to do, and the other two can’t help.')
        .rightIf(
          'there are 6 workers, and 3 of them are for reviews',
          variants.withSplitPoolsNoSlowdown(6, 3),
        ),
      option(
        'readers',
        'Many visitors see no reviews.',
        numbers({ 'visitors without reviews': { atLeast: 100 } }),
      ).because('One worker can’t serve 30 visitors per second, and the other two may not help.'),
    ],
  }),
  ask.transfer('shared-connections', 'A bulkhead with a leak', {
    question:
      'A request holds one database connection while it runs. When exports get slow, checkout hangs too, although the database has spare capacity. Which change protects checkout, however slow exports get?',
    exhibit: exhibit.config('server.yaml', [
      'worker_pools:',
      '  checkout: 20',
      '  exports: 20',
      'database:',
      '  # shared by all workers',
      '  max_connections: 15',
    ]),
    section: 'Give reviews workers of their own',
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
        'However slow the exports get, 10 connections remain for checkout.',
      ),
      answer('client-timeout', 'Make browsers give up on exports sooner.').wrong(
        'The browser leaves, but the export goes on and keeps its connection.',
      ),
    ],
  }),
  ask.transfer('pool-size', 'How many workers will wait?', {
    question:
      'This server has 100 shared workers. A worker waits for the whole of each call. The tax service slows down to 2 s per call, and traffic stays the same. How many workers do tax calls then keep busy, on average?',
    exhibit: exhibit.log('Outgoing calls on a normal day', [
      'service  calls/s  time per call',
      'search       200          20 ms',
      'tax           20          50 ms',
      'email          5         200 ms',
    ]),
    section: 'More workers don’t save you',
    hints: ['Busy workers = requests per second × seconds per request.'],
    reason: 'Little’s law tells you how much of a pool one slow dependency will take.',
    isScale: true,
    options: [
      answer('forty', '40').right(
        '20 calls per second × 2 s = 40 workers. On a normal day, tax calls need only one.',
      ),
      answer('forty-five', '45').wrong(
        '45 is the total for all three services: 40 for tax, 4 for search and 1 for email.',
      ),
      answer('hundred', '100').wrong(
        'A slow service takes the whole pool only if rate × time reaches the pool’s size. Here, that takes 5 s per call.',
      ),
    ],
  }),
];
