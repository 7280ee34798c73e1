import { allOf, anyOf, defineSandbox, keyMoment, ms, not, run, say } from '#/course/author';
import {
  appCrash,
  forgetsOrder,
  getOrder,
  hasExtraPizza,
  hasGivenUp,
  hasOrder,
  hasPizzas,
  hungryCustomers,
  ORDER_NUMBERS,
  sendsOnce,
  skipsRepeats,
} from './conditions';
import { liveScenario } from './scenario';
import timeline from './timeline';

const orderLoss = { type: 'dropped', kind: 'order' } as const;
const isPending = (number: number) => hasOrder(number, { status: 'pending' });
const isAllBaked = run.counts('pizzas', 4);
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

export default defineSandbox({
  replays: 'leave-one-hungry',
  attack: ['drop confirmation 1 kitchen>app', 'drop order 3 app>kitchen'],
  rules: 'Try to leave a customer hungry now.',
  healthy: 'All is well: Sam bakes and confirms all four orders.',
  scenario: { ...liveScenario, stop: { atUs: 1450 * ms } },
  variant: { knobs: { lost: 0, deduplication: 'with the work' } },
  slider: 'travel-time',
  timeline,
  settleUs: 1350 * ms,
  switches: [
    {
      id: 'repeats',
      label: 'App repeats',
      off: { knobs: { sends: 'once' } },
      attack: ['off repeats', 'drop order 2 app>kitchen'],
    },
    {
      id: 'ids',
      label: 'Sam checks IDs',
      off: { knobs: { deduplication: 'never' } },
      attack: ['off ids', 'drop confirmation 1 kitchen>app'],
    },
  ],
  outcomes: [
    {
      when: [hasExtraPizza],
      text: 'Sam baked an order again',
      status: 'violated',
      reaction: { person: 'Sam', mood: 'annoyed', says: 'Who pays for this?' },
    },
    ...hungryCustomers.map(
      ({ reaction }, i) =>
        ({
          when: [...isLost(i + 1), sendsOnce],
          text: 'Sam baked {pizzas} of the 4 pizzas',
          status: 'violated',
          reaction,
        }) as const,
    ),
    { when: [isAnyLost], text: 'An order is lost for ever', status: 'uncovered' },
    { when: [not(isAllBaked)], text: '{pizzas} of 4 pizzas so far', status: 'uncovered' },
    { when: [forgetsOrder], text: '4 orders, 4 pizzas', status: 'uncovered' },
    { when: [not(hasRepeated), not(hasGivenUp)], text: '4 orders, 4 pizzas', status: 'untested' },
    { when: [isStillRepeating], text: '4 pizzas, but the app still waits', status: 'degraded' },
    { when: [hasGivenUp], text: '4 pizzas, but the app gave up', status: 'degraded' },
    { when: [hasRepeated], text: '4 pizzas, with repeats', status: 'degraded' },
  ],
  reasons: [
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
      keyMoment: keyMoment(
        { after: orderLoss },
        'Sam misses this order, and the app sends no other copy.',
        run.has(orderLoss),
      ),
    },
    {
      ...say(
        'An order was lost, and the app’s crash ended its repeats. Neither fix keeps orders on the app’s disk.',
        isAnyLost,
      ),
      keyMoment: keyMoment(
        { after: appCrash },
        'The app crashes, and forgets an order that has no “OK”.',
        forgetsOrder,
      ),
    },
    say(
      'No order was lost or baked twice. But a crashed app takes no orders, and neither fix changes that.',
      run.counts('orders', { atMost: 3 }),
    ),
    say(
      'Nothing is lost for ever, because the app still repeats. But the fixes need a copy to reach Sam in the end.',
      not(isAllBaked),
      isStillRepeating,
    ),
    say(
      'The app crashed, and forgot an unconfirmed order. Neither fix covers that, but luckily Sam got the order.',
      forgetsOrder,
    ),
    say(
      'Sam has baked every order, but the app can’t know that until each “OK” gets through.',
      isStillRepeating,
    ),
    say('An “OK” didn’t come in time, but every order arrived. Without repeats, that was luck.', hasGivenUp),
    ...ORDER_NUMBERS.map((number) => ({
      ...say(
        `The app repeated each unconfirmed order. When #${number} arrived again, Sam knew its ID, and didn’t bake it twice.`,
        arrivesTwice(number),
      ),
      keyMoment: keyMoment(
        { after: secondCopy(number) },
        `Order #${number} is here again, and Sam only repeats his “OK”.`,
        hasPizzas(number, 1),
      ),
    })),
    say('The app repeated each lost order, until a copy reached Sam.', hasRepeated, skipsRepeats),
    say(
      'The app sent repeats, but Sam got only one copy of each order. Without IDs, that was luck.',
      hasRepeated,
    ),
    say('Each “OK” came in time, so neither fix was needed. Try dropping an order, or an “OK”.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Get 8 pizzas, and lose no message.',
      when: [run.counts('pizzas', { atLeast: 8 }), run.has({ type: 'dropped' }, 0)],
      hint: 'Switch off “Sam checks IDs”, and undo your drops. Then slow the link, until each “OK” takes over 150 ms.',
      solution: ['off ids', 'slider 100'],
    },
    {
      id: 'sandbox-2',
      text: 'With both fixes on, lose an order for ever.',
      when: [isAnyLost, not(sendsOnce), skipsRepeats],
      hint: 'Only the app’s memory holds an unconfirmed order. Drop one, and crash the app before it repeats.',
      solution: ['drop order 4 app>kitchen', 'crash app from 860ms to 920ms'],
    },
  ],
});
