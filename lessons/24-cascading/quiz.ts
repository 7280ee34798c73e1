import { ask, option, run } from '#/author';
import { afterwards, answered, of } from './measures';
import * as world from './worlds';

const asked = (is: number) => [run.has({ type: 'sent', kind: 'request', to: 'database' }, is)];

export const bet = ask.predict('bet', 'After ten slow seconds', world.collapse, {
  question: 'The database is slow from 6 s to 16 s. What do users get from 18 s on?',
  hints: [
    'What is waiting in the queues at 16 s?',
    'The database can handle 83 requests per second again. How many does it get?',
    'Each service tries three times before it gives up. Count what reaches the database for every call.',
  ],
  reason: 'An overload can outlast its cause, because requests that time out are sent again.',
  options: [
    option('at-once', 'Answers to every call. The database is fast again.', [
      answered(of(18, 24), { atLeast: 45 }),
    ])
      .because(
        'Each service tries three times, so the database stays busy with requests whose callers have given up.',
      )
      .rightIf('nobody retries', world.noRetries),
    option(
      'slowly',
      'Few answers for some seconds, until the queues are empty. Then answers to every call.',
      [answered(of(18, 24), { atMost: 30 }), answered(of(27, 38), { atLeast: 45 })],
    )
      .because('A queue gets shorter only if fewer requests arrive than leave. Retries keep it full.')
      .rightIf('retries are limited, and the queues are three times as long', world.longQueue),
    option('never', 'No answers at all, until the run ends at 38 s.', [
      answered(afterwards, { atMost: 0 }),
    ]).because('The database is busy all the time, with requests whose callers have given up.'),
  ],
});

export default [
  ask.predict('how-many', 'Retries in every service', world.userTriesTwice, {
    question:
      'One user makes one call, and the database’s answers get lost. Web, orders and stock each try three times. The user also tries a second time. How many requests does the database get?',
    hints: [
      'Orders calls stock again. What does stock do then?',
      'For each try of web, orders tries three times. For each of those, stock tries three times.',
      'Two, times three, times three, times three.',
    ],
    reason: 'Tries multiply at every layer, and all of them reach the last service.',
    options: [
      option('two', '2, one for each try of the user', asked(2))
        .because('The services between them retry too.', 'M3')
        .rightIf('no service retries', world.onlyUserRetries),
      option('sum', '27', asked(27))
        .because('That is three times three times three. The user tries twice, so it happens twice.')
        .rightIf('the user tries once', world.oneCall),
      option('product', '54', asked(54)).because('Two, times three, times three, times three.'),
      option('more', '81', asked(81))
        .because('The user tries twice, not three times.')
        .rightIf('the user tries three times', world.userTriesThrice),
    ],
  }),
  ask.tune('at-most-ten', 'At most ten requests per call', world.oneCall, {
    question:
      'No answer from the database arrives. One call from a user may become at most 10 requests to the database. Allow as many retries as you can.',
    hints: [
      'With two retries, each service tries three times.',
      'Three services call another one. Multiply their tries.',
      'With one retry each, that is two times two times two.',
    ],
    knobs: ['retries'],
    must: {
      'the database gets 2 to 10 requests': run.has(
        { type: 'sent', kind: 'request', to: 'database' },
        { atLeast: 2, atMost: 10 },
      ),
    },
    solution: { retries: 1 },
    decoys: [
      { knobs: { retries: 0 }, because: 'The database gets 1 request. There is room for a retry.' },
      { knobs: { retries: 3 }, because: 'Four times four times four is 64 requests.', misconception: 'M3' },
    ],
    reason: 'In a chain of services, one retry more at each of them multiplies the load on the last one.',
  }),
  ask.predictChart('with-a-budget', 'A slowdown with a retry budget', world.withBudget, {
    question:
      'Each service now has a retry budget: one retry for every ten requests. The database is slow from 6 s to 16 s. Which chart shows the calls answered per second?',
    hints: [
      'What does a retry budget change while the database is slow?',
      'The slow database handles 28 requests per second. More than 50 arrive.',
      'From 16 s on it handles 83 per second. With a budget, fewer than that arrive.',
    ],
    measure: 'goodput',
    reason: 'A retry budget doesn’t prevent the overload. It lets the overload end with its cause.',
    options: [
      {
        id: 'recovers',
        world: world.withBudget,
        because: 'Nobody gets an answer while the database is slow, and then the queues empty.',
      },
      {
        id: 'stays-down',
        world: world.collapse,
        differs: 'retries aren’t limited',
        because: 'With a budget, fewer requests arrive than the fast database can handle.',
      },
      {
        id: 'no-outage',
        world: world.neverSlow,
        differs: 'the database is never slow',
        because: 'A budget doesn’t make the database faster. While it is slow, calls still time out.',
      },
    ],
  }),
];
