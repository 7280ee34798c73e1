import { ask, numbers, option } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'Orders while reviews are slow', world.shared, {
  question:
    'Reviews get 40× slower at 3 s. An order needs a worker of the shop, but no reviews. How many orders fail?',
  hints: [
    'What does a worker do while it waits for a review?',
    'The shop has six workers, and 30 visitors per second ask for reviews.',
    'A review now takes 2 s on average. After a moment, all six workers are waiting for one.',
  ],
  reason: 'Soon all workers are waiting for the slow service. Then none is left for the orders.',
  options: [
    option('none', 'None. Orders don’t need reviews.', numbers({ unordered: 0 }))
      .because('They don’t need reviews, but they need the same workers.', 'M58')
      .rightIf('orders have three workers of their own', world.separate),
    option(
      'some',
      'A few. Everything gets a little slower.',
      numbers({ unordered: { atLeast: 1, atMost: 100 } }),
    )
      .because('The workers aren’t a little slower. They all wait for reviews, and do nothing else.', 'M59')
      .rightIf('reviews get only 4× slower', world.slower(4)),
    option('most', 'Almost all orders from then on', numbers({ unordered: { atLeast: 200 } })).because(
      'All six workers wait for reviews, so nobody is left to take an order.',
    ),
  ],
});

export default [
  ask.predict('impatient', 'Customers who leave sooner', world.impatient, {
    question:
      'Now customers and visitors wait only 0.3 s, and then they leave. Workers are shared, and reviews get 40× slower. Does that save the orders?',
    hints: [
      'When does a worker stop waiting for reviews?',
      'The worker doesn’t know that its visitor has left.',
      'Each worker still waits 2 s for reviews, for a visitor who has gone.',
    ],
    reason: 'A caller’s timeout doesn’t free the worker that works for this caller.',
    options: [
      option(
        'saved',
        'Yes. Visitors leave earlier, so workers are free earlier.',
        numbers({ unordered: { atMost: 20 } }),
      )
        .because('The visitors leave, but their workers go on waiting for the reviews.')
        .rightIf('orders have workers of their own', world.impatientSeparate),
      option('same', 'No. Most orders still fail.', numbers({ unordered: { atLeast: 200 } })).because(
        'All six workers still wait for reviews, even if nobody wants to read them any more.',
      ),
    ],
  }),
  ask.predictChart('all-answers', 'Answers with separate workers', world.separate, {
    question:
      'Three workers are for reviews, and three for orders. Reviews get 40× slower at 3 s. Which chart shows the answers per second, to customers and visitors together?',
    hints: [
      'There are as many customers as visitors.',
      'What happens to the orders? And what happens to the reviews?',
      'Separate workers save the orders, but not the reviews.',
    ],
    measure: 'goodput',
    reason: 'A bulkhead doesn’t repair what is broken. It keeps the rest working.',
    options: [
      { id: 'half', world: world.separate, because: 'Customers still get their answers. Visitors don’t.' },
      {
        id: 'nothing',
        world: world.shared,
        differs: 'all workers are shared',
        because: 'Three workers never touch reviews, so they go on taking orders.',
      },
      {
        id: 'everything',
        world: world.slower(1),
        differs: 'reviews don’t get slow',
        because: 'The reviews are still slow, and visitors leave after 1 s.',
      },
    ],
  }),
  ask.predict('good-day', 'Separate workers on a quiet day', world.calmSplit(3, 1), {
    question:
      'On a quiet day, nothing gets slow, and the shop has only 3 workers. Shared, they serve all customers and visitors. Now 2 of them take only orders, and 1 only reviews. What happens?',
    hints: [
      '30 visitors arrive per second, and reviews take 50 ms.',
      'How many visitors can a single worker serve in a second?',
      'One worker can serve 20 visitors per second, even if a worker for orders is free.',
    ],
    reason: 'Separate workers can’t help each other. So you need more of them.',
    options: [
      option('nothing', 'Everybody is served, as before.', numbers({ unread: { atMost: 5 } }))
        .because('One worker has too much to do, and the other two can’t help.')
        .rightIf('there are 6 workers, and 3 of them are for reviews', world.calmSplit(6, 3)),
      option('readers', 'Many visitors see no reviews.', numbers({ unread: { atLeast: 100 } })).because(
        'One worker can’t serve 30 visitors per second, and the other two may not help.',
      ),
    ],
  }),
];
