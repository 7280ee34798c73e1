import { ask, numbers, option } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'A breaker on a bad link', world.flaky, {
  question:
    'Payments works, but 40 % of the shop’s requests get lost. Without a breaker, 61 % of the customers can pay. How many can pay if the breaker is on?',
  hints: [
    'The breaker opens if 5 of the last 10 calls have failed.',
    'On average, 4 of 10 calls fail here. How often will it be 5?',
    'While the breaker is open, nobody can pay, not even those whose request would have arrived.',
  ],
  reason:
    'A breaker bets that the next call would fail too. If a service fails only sometimes, that bet is often wrong.',
  options: [
    option('more', 'More than 70 %. The breaker protects the customers.', numbers({ share: { atLeast: 70 } }))
      .because('A breaker only stops calls. It can’t bring back a request that got lost.', 'M56')
      .rightIf('only 10 % of the requests get lost', world.hardlyFlaky),
    option(
      'same',
      'About 61 %, as before. It stops only calls that would fail anyway.',
      numbers({ share: { atLeast: 60, atMost: 69 } }),
    )
      .because('It can’t know which calls would fail. While it is open, it stops all of them.', 'M57')
      .rightIf('the breaker opens only after 9 failures', world.flakyTolerant),
    option('fewer', 'Fewer than 40 %.', numbers({ share: { atMost: 40 } })).because(
      'Only 34 %. The breaker keeps opening, and then it stops the good calls too.',
    ),
  ],
});

export default [
  ask.predict('overloaded', 'A breaker and an overloaded service', world.slow, {
    question:
      'Now payments is 5× slower. It can handle 16 calls per second and gets 20. Without a breaker, only 13 % of the customers can pay in time. How many can pay if the breaker is on?',
    hints: [
      'Why do calls fail here? Think of the queue.',
      'What happens to that queue while the breaker is open?',
      'An open breaker gives payments time to empty its queue. Then the next calls are fast again, for a while.',
    ],
    reason: 'A breaker helps an overloaded service because it takes load away. It doesn’t make it faster.',
    options: [
      option('everybody', 'Almost everybody', numbers({ share: { atLeast: 95 } }))
        .because('Payments still can’t handle 20 calls per second. The breaker stops the others.', 'M22')
        .rightIf('payments is only 3× slower', world.slightlySlow),
      option('hardly', 'Hardly more: less than 20 %', numbers({ share: { atMost: 20 } }))
        .because('While the breaker is open, the queue empties. After that, many calls are fast enough.')
        .rightIf('the breaker stays open for 5 s each time', world.slowOpenLong),
      option('a-third', 'About a third', numbers({ share: { atLeast: 25, atMost: 50 } })).because(
        '34 %. The breaker takes load away, and the queue gets a chance to empty.',
      ),
    ],
  }),
  ask.predict('short-outage', 'A breaker after a short outage', world.longerThanTheOutage, {
    question:
      'Payments is down for only 1 s, from 3 s to 4 s. The breaker stays open for 5 s before it tries again. What happens between 5 s and 8 s?',
    hints: [
      'When does the breaker open?',
      'How does the shop find out that payments is back?',
      'The breaker opens at about 3.5 s. It lets the next call through 5 s later.',
    ],
    reason: 'A breaker that stays open for long turns a short outage into a long one.',
    options: [
      option('works', 'Customers can pay again.', [
        { measure: 'goodput', from: 5_000_000, to: 8_000_000, atLeast: 15 },
      ])
        .because('Payments is back, but the shop doesn’t ask. The breaker is still open.')
        .rightIf('the breaker tries again after 0.5 s', world.soonClosed),
      option('nobody', 'Nobody can pay.', [
        { measure: 'goodput', from: 5_000_000, to: 8_000_000, atMost: 0 },
      ]).because('The breaker opened at about 3.5 s, so the next call goes through at about 8.5 s.'),
    ],
  }),
  ask.order('states', 'The states of a breaker', world.withBreaker, {
    question: 'Payments is down from 3 s to 8 s, and the breaker is on. Put these events in order.',
    hints: [
      'The breaker starts closed.',
      'It opens after five failures, and then waits.',
      'It lets one call through to find out whether payments is back. The first time, it isn’t.',
    ],
    reason: 'Closed, open, half-open, open again, half-open, closed.',
    events: [
      {
        id: 'fifth',
        text: 'The fifth call times out.',
        when: { type: 'timer fired', node: 'shop', name: 'time-out of call 60' },
      },
      {
        id: 'probe',
        text: 'The breaker lets a single call through.',
        when: { type: 'sent', kind: 'request', from: 'shop', message: 68 },
      },
      {
        id: 'failed',
        text: 'That call times out too.',
        when: { type: 'timer fired', node: 'shop', name: 'time-out of call 92' },
      },
      {
        id: 'answered',
        text: 'A test call is answered.',
        when: { type: 'delivered', kind: 'answer', to: 'shop', message: 56 },
      },
    ],
  }),
];
