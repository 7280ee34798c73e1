import { ask, numbers, option } from '#/author';
import * as world from './worlds';

const pizzas = (range: { is?: number; atLeast?: number; atMost?: number }) => [
  { number: 'pizzas', ...range },
];

export const bet = ask.predict('bet', 'Twenty orders on a bad link', world.forgetful, {
  question:
    'Twenty customers order one pizza each. The link loses 3 messages in 10, so the app repeats each order until it gets a confirmation. How many pizzas does Sam bake?',
  hints: [
    'Both orders and confirmations can get lost.',
    'What does the app do if only the confirmation got lost?',
    'It sends the order again, although Sam has already baked the pizza.',
  ],
  reason: 'The app can’t know whether the order or the confirmation got lost. So it repeats both kinds.',
  options: [
    option('fewer', 'Fewer than 20', pizzas({ atMost: 19 }))
      .because('The app repeats every lost order until it arrives. Nobody stays hungry.', 'M25')
      .rightIf('the app sends each order only once', world.sentOnce),
    option('twenty', 'Exactly 20', pizzas({ is: 20 }))
      .because(
        'Some orders arrive, and only their confirmation gets lost. The app repeats those too, and Sam bakes them again.',
        'M4',
      )
      .rightIf('the kitchen remembers order numbers', world.remembers),
    option('more', 'More than 20', pizzas({ atLeast: 21 })).because(
      'If only the confirmation got lost, Sam has already baked the pizza. Then he bakes it again.',
    ),
  ],
});

export default [
  ask.predict('only-orders', 'Only orders get lost', world.onlyOrdersLost, {
    question:
      'Now only orders get lost, 3 in 10. Every confirmation arrives. The app repeats, and the kitchen remembers nothing. How many pizzas does Sam bake for 20 orders?',
    hints: [
      'Which lost message leads to a second pizza?',
      'If an order gets lost, Sam has never seen it.',
      'Once Sam has baked a pizza, its confirmation arrives, and the app stops repeating.',
    ],
    reason: 'Repeating a lost order is harmless. Extra pizzas come only from lost or late confirmations.',
    options: [
      option('exactly', 'Exactly 20', pizzas({ is: 20 })).because(
        'Sam never saw the lost orders. Each repeated order is the first that arrives.',
      ),
      option('above', 'More than 20', pizzas({ atLeast: 21 }))
        .because('A second pizza needs an order that arrives twice. Here the app stops after the first.')
        .rightIf('only confirmations get lost', world.onlyConfirmationsLost),
      option('below', 'Fewer than 20', pizzas({ atMost: 19 }))
        .because('The app repeats each order until it arrives.', 'M25')
        .rightIf('the app sends each order only once', world.sentOnce),
    ],
  }),
  ask.predict('good-link', 'An impatient app on a perfect link', world.impatientNothingLost, {
    question:
      'The link is perfect: no message gets lost. A confirmation is back after 100 ms, but the app repeats an order after 60 ms. The kitchen remembers nothing. How many pizzas for 20 orders?',
    hints: [
      'What does the app know after 60 ms?',
      'The confirmation is still on its way. To the app, that looks like a lost message.',
      'So the app sends every order a second time.',
    ],
    reason: 'A late confirmation looks like a lost one. Even a perfect network gets you duplicates.',
    options: [
      option('twenty', '20: nothing gets lost, so nothing is repeated.', pizzas({ is: 20 }))
        .because(
          'The app repeats when it has heard nothing for 60 ms, whether or not something got lost.',
          'M23',
        )
        .rightIf('the app waits 150 ms', world.nothingLost),
      option('forty', '40: every order is baked twice.', pizzas({ is: 40 })).because(
        'Each order is repeated once, 40 ms before its confirmation arrives.',
      ),
    ],
  }),
  ask.adversary('three-for-one', 'Three pizzas for one order', world.oneOrder, {
    question:
      'Nora orders one pizza, and the link works. You are the network. Make Sam bake three pizzas for her.',
    hints: [
      'The app sends an order again if it gets no confirmation.',
      'You need two confirmations that don’t arrive.',
      'Pause while a confirmation is on its way, and drag it off the link. Do the same with the next one.',
    ],
    reason:
      'Each lost confirmation costs Sam one pizza. Nora’s app sees only one order and one confirmation.',
    goal: numbers({ orders: 1, pizzas: 3 }),
    solution: world.twoConfirmationsLost,
    decoys: [world.oneConfirmationLost, world.orderLost],
  }),
];
