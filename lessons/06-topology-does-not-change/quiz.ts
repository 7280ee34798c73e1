import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

const wrong = (range: { is?: number; atLeast?: number; atMost?: number }) => ({ number: 'wrong', ...range });
const last = (range: { is?: number; atLeast?: number; atMost?: number }) => ({ number: 'last', ...range });

export const bet = ask.predict('bet', 'Orders after the kitchen moves', world.moved, {
  question:
    'Sam’s kitchen moves, and the address book has the new address at once. Each phone keeps an address for 30 s after looking it up. For how long do orders go to the old place?',
  hints: [
    'Who asks the address book, and when?',
    'A phone that knows an address doesn’t ask again before its 30 s are over.',
    'Ivy’s phone looked the address up one second before the move.',
  ],
  reason: 'A phone that has just looked up the address keeps the old one for almost 30 s.',
  options: [
    option('not-at-all', 'Not at all: the address book is right.', [wrong({ is: 0 })])
      .because(
        'The book is right, but the phones don’t look at it. They use the address that they have kept.',
        'M24',
      )
      .rightIf('phones look up the address for every order', world.keptNothing),
    option('thirty', 'For up to 30 s', [wrong({ atLeast: 1 }), last({ atMost: 30 })]).because(
      'Each phone goes to the old place until its 30 s are over. Then it asks the book again.',
    ),
    option('for-ever', 'Until somebody restarts the phones', [last({ atLeast: 31 })])
      .because('These phones forget an address after 30 s, and then they look it up again.', 'M32')
      .rightIf('phones never forget an address', world.keptForEver),
  ],
});

export default [
  ask.predict('looks-again', 'A new look-up after an error', world.asksAgain, {
    question:
      'Now a phone that hears “no pizza here” forgets the address, and looks it up for its next order. Three phones order every 2 s. How many orders go to the hairdresser?',
    hints: [
      'How does a phone find out that its address is wrong?',
      'It has to send at least one order to the old place.',
      'Count one wrong order for each phone.',
    ],
    reason: 'A failed call is a good reason to look up the address again. It still costs you that call.',
    options: [
      option('none', 'None', [wrong({ is: 0 })])
        .because('A phone learns that the address is wrong only by trying it.', 'M24')
        .rightIf('the old kitchen stays open for 30 s', world.openLongEnough),
      option('three', '3, one per phone', [wrong({ is: 3 })]).because(
        'Each phone sends one order to the old place, hears “no pizza here”, and asks the address book.',
      ),
      option('thirty-two', '32, as before', [wrong({ is: 32 })])
        .because('A phone no longer waits until its 30 s are over.')
        .rightIf('phones ignore the answer', world.moved),
    ],
  }),
  ask.predict('book-down', 'The address book is down', world.bookDownNothingKept, {
    question:
      'The kitchen stays where it is. Phones keep no address: they ask the address book for every order. The address book is down for 10 s. What happens to the 15 orders in that time?',
    hints: [
      'The kitchen is open, and nothing has moved.',
      'What does a phone need before it can send an order?',
      'It needs an address, and it hasn’t kept one.',
    ],
    reason: 'If you ask for the address each time, you depend on the address book each time.',
    options: [
      option('fine', 'Sam bakes them all: his kitchen is open.', numbers({ pizzas: 76 }))
        .because('No order reaches the kitchen, because the phones don’t know where to send it.')
        .rightIf('phones keep an address for 30 s', world.bookDownKept),
      option('none', 'Sam gets none of them.', numbers({ pizzas: 61 })).because(
        'Without an address, a phone can’t send its order. So a kept address also has its good side.',
      ),
    ],
  }),
  ask.tune('twenty-seconds', 'How long to keep an address', world.openTooShort, {
    question:
      'Sam’s landlord lets him keep the old kitchen open for only 20 s after the move. How long should phones keep an address, so that no order goes wrong and they need at most 9 look-ups?',
    hints: [
      'A phone may look up the old address just before the move.',
      'It must forget that address before the old kitchen closes.',
      'Don’t go much lower than that, or the phones ask too often.',
    ],
    knobs: ['address-kept'],
    must: {
      'no order goes wrong': wrong({ is: 0 }),
      'the phones need at most 9 look-ups': run.counts('lookUps', { atMost: 9 }),
    },
    solution: { 'address-kept': 20 },
    decoys: [
      {
        knobs: { 'address-kept': 30 },
        because: 'Some phones still go to the old place after it has closed.',
      },
      { knobs: { 'address-kept': 10 }, because: 'No order goes wrong, but the phones need 14 look-ups.' },
    ],
    reason: 'The old place has to stay open at least as long as phones keep an address.',
  }),
];
