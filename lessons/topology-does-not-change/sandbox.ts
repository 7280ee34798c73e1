import { allOf, anyOf, defineSandbox, keyMoment, not, now, run, say, second } from '#/course/author';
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
      attack: ['off drain', 'delay book nora 500ms from 0ms to 2000ms'],
      round: {
        goal: 'Elm St closes as soon as Sam moves. Get an order to the hairdresser.',
        start: ['off drain', 'delay book nora 20ms from 0ms to 2000ms'],
        prompt: 'Nora keeps the book’s answer for 2 s after it arrives. Delay that answer with the slider.',
        timeline: {
          ...liveMove.timeline,
          // Long enough to show the end of the drain.
          untilUs: 12 * second,
          arrows: [
            { on: { type: 'sent', kind: 'address', message: 1 }, label: 'answer', isDeciding: true },
            ...liveMove.timeline.arrows,
          ],
          marks: [
            { on: secondOrder, label: '2nd order' },
            ...liveMove.timeline.marks.filter(({ label }) => label !== 'lookup'),
          ],
        },
        misses: [
          say(
            'Nora’s “Elm St” expired before her 2nd order, so she asked again. Can it last until that order?',
            hasAllPizzas,
          ),
        ],
        breaks: [
          {
            ...say(
              'The answer came late, so its 2 s ended late too. Nora still had “Elm St” when the hairdresser had moved in.',
              ...usesStaleCopy,
            ),
            keyMoment: keepsOldAddress,
          },
        ],
        cures: [
          {
            ...say(
              'Nora used the old address, but a second cook kept it open, and baked her pizza. The price: two kitchens for 7 s.',
              hasAllPizzas,
              bakesAfterMove(2),
            ),
            keyMoment: findsOldKitchen(2),
          },
          {
            ...say(
              'A second cook kept Elm St open, and baked the order that went there. Only your delay cost Nora her first pizza.',
              run.counts('pizzas', 2),
              keepsOrderBack,
              bakesAfterMove(1),
            ),
            keyMoment: findsOldKitchen(1),
          },
        ],
      },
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
});
