import { allOf, anyOf, defineSandbox, keyMoment, ms, not, run, say } from '#/course/author';
import {
  appCrash,
  forgetsOrder,
  getOrder,
  hasExtraPizza,
  hasGivenUp,
  hasOrder,
  hasPizzas,
  ORDER_NUMBERS,
  sendsOnce,
  skipsRepeats,
  timeout,
} from './conditions';
import { liveScenario } from './scenario';
import timeline from './timeline';

const orderLoss = { type: 'dropped', kind: 'order' } as const;
const isPending = (number: number) => hasOrder(number, { status: 'pending' });
const isAllBaked = not(anyOf(...ORDER_NUMBERS.map((number) => hasPizzas(number, 0))));
const isStillRepeating = anyOf(...ORDER_NUMBERS.map(isPending));
const hasRepeated = run.has({ type: 'sent', kind: 'order' }, { atLeast: 5 });
const secondCopy = (number: number) => ({ type: 'delivered', contains: getOrder(number), nth: 2 }) as const;
const arrivesTwice = (number: number) =>
  run.has({ type: 'delivered', contains: getOrder(number) }, { atLeast: 2 });

/** The app has sent the order and will never send it again, and Sam hasn't baked it. */
const isLost = (number: number) => [
  run.has({ type: 'sent', contains: getOrder(number) }),
  hasPizzas(number, 0),
  not(isPending(number)),
];
const isAnyLost = anyOf(...ORDER_NUMBERS.map((number) => allOf(...isLost(number))));

const isAllConfirmed = allOf(
  isAllBaked,
  not(hasGivenUp),
  ...ORDER_NUMBERS.map((contains) => run.has({ type: 'delivered', kind: 'confirmation', contains })),
);

const missesOrder = keyMoment(
  { after: orderLoss },
  'Sam misses this order, and the app sends no other copy.',
  run.has(orderLoss),
);
const skipsCopy = (number: number) =>
  keyMoment(
    { after: secondCopy(number) },
    `Order #${number} is here again, and Sam only repeats his “OK”.`,
    hasPizzas(number, 1),
  );

export default defineSandbox({
  replays: 'lose-one-order',
  attack: ['drop confirmation 1 kitchen>app', 'drop order 3 app>kitchen'],
  rules: 'Try to lose or double an order.',
  healthy: 'All is well: Sam bakes and confirms all four orders.',
  scenario: { ...liveScenario, stop: { atUs: 1450 * ms } },
  variant: { knobs: { lost: 0, deduplication: 'with the work' } },
  slider: 'lost',
  timeline,
  settleUs: 1350 * ms,
  switches: [
    {
      id: 'repeats',
      label: 'App repeats',
      off: { knobs: { sends: 'once' } },
      attack: ['off repeats', 'drop order 2 app>kitchen'],
      round: {
        goal: 'The app sends each order only once, as it did at the start.',
        prompt: 'The network loses order #2. Watch whether its customer gets a pizza.',
        breaks: [
          {
            ...say(
              'The app heard no “OK” for #2, and gave up. Sam never saw that order, so its customer stays hungry.',
              hasPizzas(2, 0),
              hasGivenUp,
            ),
            keyMoment: missesOrder,
          },
        ],
        cures: [
          {
            ...say(
              'After 150 ms without an “OK”, the app sent #2 again. That copy reached Sam, so the pizza was only late.',
              hasOrder(2, { attempts: 2 }),
              hasPizzas(2, 1),
            ),
            keyMoment: keyMoment(
              { after: timeout(2) },
              'No “OK” has come, so the app repeats #2.',
              hasPizzas(2, 0),
              hasOrder(2, { attempts: 2 }),
            ),
          },
        ],
      },
    },
    {
      id: 'ids',
      label: 'Sam checks IDs',
      off: { knobs: { deduplication: 'never' } },
      attack: ['off ids', 'late confirmation 1 kitchen>app 120ms'],
      round: {
        goal: 'Sam now ignores the IDs. Make him bake an extra pizza.',
        start: ['off ids', 'late confirmation 1 kitchen>app 1ms'],
        deadline: { type: 'timer fired', node: 'app', name: 'wait for order 1' },
        prompt: 'Sam’s “OK” for #1 is a little late. Drag the head of its arrow to the right.',
        timeline: {
          ...timeline,
          arrows: [
            { on: { type: 'sent', kind: 'confirmation', message: 1 }, label: 'OK', isDeciding: true },
            ...timeline.arrows,
          ],
        },
        misses: [
          say(
            'The app repeats #1 only after 150 ms of silence, and the “OK” came sooner. Make the “OK” later.',
            not(hasRepeated),
          ),
        ],
        cures: [
          {
            ...say(
              'Order #1 still arrived twice. But Sam knew its ID, so he skipped the baking, and only repeated his “OK”.',
              arrivesTwice(1),
              hasPizzas(1, 1),
            ),
            keyMoment: skipsCopy(1),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Each sent order is kept, and counts once',
    keptIf: not(anyOf(hasExtraPizza, isAnyLost)),
    failures: [
      {
        ...say('Sam baked an order again', hasExtraPizza),
        reaction: { person: 'Sam', mood: 'annoyed', says: 'Who pays for this?' },
      },
      say('An order was lost for ever'),
    ],
  },
  price: {
    text: 'All 4 orders are baked and confirmed',
    keptIf: isAllConfirmed,
    failures: [
      say('Not every customer got a pizza', not(isAllBaked)),
      say('The app didn’t hear every “OK” in time'),
    ],
  },
  reasons: [
    say(
      'Without IDs, Sam baked every copy of a repeated order. Your faults also stopped an order, or its “OK”.',
      hasExtraPizza,
      not(isAllConfirmed),
    ),
    ...ORDER_NUMBERS.map((number) => ({
      ...say(
        `No “OK” for #${number} came in time, so the app repeated it. Without IDs, Sam baked every copy that arrived.`,
        hasExtraPizza,
        arrivesTwice(number),
      ),
      keyMoment: keyMoment(
        { before: secondCopy(number) },
        `Sam has baked #${number}, and the same order is coming again.`,
        hasPizzas(number, 1),
      ),
    })),
    {
      ...say('The app sends each order only once, so a lost order stays lost.', isAnyLost, sendsOnce),
      keyMoment: missesOrder,
    },
    {
      ...say(
        'An order was lost, and the app’s crash ended its repeats. Repeating assumes that the app remembers.',
        isAnyLost,
      ),
      keyMoment: keyMoment(
        { after: appCrash },
        'The app crashes, and forgets an order that has no “OK”.',
        forgetsOrder,
      ),
    },
    say(
      'No order was lost or baked twice. The app was down when a customer came, so it never took that order.',
      run.counts('orders', { atMost: 3 }),
    ),
    say(
      'Nothing is lost for ever, because the app will try again. But Sam can’t bake until a copy reaches him.',
      not(isAllBaked),
      isStillRepeating,
    ),
    say(
      'That was luck: the app crashed, and forgot an unconfirmed order, but Sam still got that order.',
      forgetsOrder,
    ),
    say(
      'Sam has baked every order, but the app can’t know that until each “OK” gets through.',
      isStillRepeating,
    ),
    say(
      'By luck, every order arrived. But an “OK” wasn’t back within 150 ms, and without repeats, the app gave up.',
      hasGivenUp,
    ),
    ...ORDER_NUMBERS.map((number) => ({
      ...say(
        `The app repeated each unconfirmed order. When #${number} arrived again, Sam knew its ID, and didn’t bake it twice.`,
        arrivesTwice(number),
      ),
      keyMoment: skipsCopy(number),
    })),
    say('The app repeated each lost order, until a copy reached Sam.', hasRepeated, skipsRepeats),
    say(
      'That was luck: the app sent repeats, and Sam checks no IDs, but only one copy of each order reached him.',
      hasRepeated,
    ),
    say('Each “OK” came in time, so nothing was repeated. Try dropping an order, or an “OK”.'),
  ],
});
