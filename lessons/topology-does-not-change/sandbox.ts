import { allOf, anyOf, defineSandbox, keyMoment, not, now, run, say } from '#/course/author';
import {
  arrivesTooLate,
  findsOldKitchen,
  hasAllPizzas,
  hasPhoneCrashed,
  hungry,
  isMisdirected,
  keepsOldAddress,
  keepsOrderBack,
  liveMove,
  losesOrder,
  misdirected,
  samMoves,
  secondOrder,
  usesStaleCopy,
} from './move';

const drains = not(now.params({ gracePeriodUs: 0 }));
/** A crash erases the phone's timers, so a lost answer may cause no timeout. */
const missesConfirmation = anyOf(
  run.has({ type: 'dropped', kind: 'confirmation' }),
  ...[1, 2, 3].map((order) => run.has({ type: 'timer fired', name: `wait for order ${order}` })),
);
const bakesAfterMove = (nth: number) =>
  run.inOrder(samMoves, { type: 'persisted', node: 'old', key: 'ledger', nth });
const bakesWhileDraining = anyOf(...[1, 2, 3].map(bakesAfterMove));
const outlivesBook = [
  hasAllPizzas,
  now.node('book', { status: 'crashed' }),
  run.inOrder({ type: 'crashed', node: 'book' }, secondOrder),
];

export default defineSandbox({
  ...liveMove,
  replays: 'order-at-the-old-address',
  attack: ['slider 6'],
  rules: 'Try to get an order to the hairdresser.',
  healthy: 'All is well: Sam moves, and both addresses work for the next 7 s.',
  variant: { knobs: { 'grace-period': 7 } },
  switches: [
    {
      id: 'drain',
      label: 'Drain Elm St for 7 s',
      off: { knobs: { 'grace-period': 0 } },
      attack: ['off drain', 'slider 6'],
    },
  ],
  guarantee: {
    text: 'Orders arrive only at an open kitchen',
    keptIf: not(isMisdirected),
    failures: [{ ...say('An order went to the hairdresser'), reaction: misdirected.reaction }],
  },
  price: {
    text: 'Sam confirms all 3 orders, each within 3 s',
    keptIf: allOf(hasAllPizzas, not(missesConfirmation)),
    failures: [
      { ...say('Sam baked {pizzas} of the 3 pizzas', not(hasAllPizzas)), reaction: hungry.reaction },
      say('A confirmation was lost, or took over 3 s'),
    ],
  },
  reasons: [
    {
      ...say(
        'An order reached Elm St after it had closed. A fault also kept the phone from sending another.',
        isMisdirected,
        keepsOrderBack,
      ),
      keyMoment: arrivesTooLate,
    },
    {
      ...say(
        'An order arrived after the drain had ended. A drain must cover the TTL and the network’s delays.',
        isMisdirected,
        drains,
      ),
      keyMoment: arrivesTooLate,
    },
    {
      ...say('Elm St closed at once, while Nora’s phone still had its address.', ...usesStaleCopy),
      keyMoment: keepsOldAddress,
    },
    {
      ...say('Elm St closed at once, while its address or an order was still on the way.', isMisdirected),
      keyMoment: arrivesTooLate,
    },
    say(
      'No order went to the wrong shop. But your fault stopped an order, and the phone sends each order only once.',
      losesOrder,
    ),
    say(
      'No order went to the wrong shop. But a lookup got no answer in time, so the phone couldn’t send that order.',
      keepsOrderBack,
      not(hasPhoneCrashed),
    ),
    say(
      'No order went to the wrong shop. But Nora’s phone crashed, and didn’t send every order.',
      keepsOrderBack,
      hasPhoneCrashed,
    ),
    say(
      'Every order found a kitchen. But a message was late or lost, and Nora waits only 3 s for Sam’s answer.',
      hasAllPizzas,
      missesConfirmation,
    ),
    {
      ...say(
        'The phone used its copy, so it didn’t need the book. That is the good side of a long TTL.',
        ...outlivesBook,
      ),
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'order', nth: 3 } },
        'The book is down, but Nora orders with her own copy.',
        now.node('book', { status: 'crashed' }),
      ),
    },
    ...[1, 2].map((nth) => ({
      ...say(
        'An order reached Elm St after the move, and the kitchen there was still open.',
        hasAllPizzas,
        bakesAfterMove(nth),
      ),
      keyMoment: findsOldKitchen(nth),
    })),
    say(
      'No order went to Elm St after the move. Try letting the phone keep the old address until it orders again.',
      hasAllPizzas,
      not(bakesWhileDraining),
    ),
  ],
  // Adds that a long TTL outlasts an outage of the address book.
  harderGoal: {
    id: 'sandbox-2',
    text: 'Crash the book before 4 s, leave it down, get 3 pizzas.',
    when: outlivesBook,
    hint: 'How long can the phone manage with its first answer?',
    solution: ['slider 7', 'crash book from 2000ms'],
  },
});
