import { anyOf, defineSandbox, ms, not, now, run, say } from '#/course/author';
import {
  getOrder,
  hasAppCrashed,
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

const losesOrder = run.has({ type: 'dropped', kind: 'order' });
const isPending = (number: number) => hasOrder(number, { status: 'pending' });
const isAllBaked = run.counts('pizzas', 4);
const isStillRepeating = anyOf(...ORDER_NUMBERS.map(isPending));
const hasRepeated = run.has({ type: 'sent', kind: 'order' }, { atLeast: 5 });
const hasSkipped = run.has({ type: 'delivered', kind: 'order' }, { atLeast: 5 });

/** The app has sent the order and will never send it again, and Sam hasn't baked it. */
const isLost = (number: number) => [
  run.has({ type: 'sent', contains: getOrder(number) }),
  hasPizzas(number, 0),
  not(isPending(number)),
];
const isAnyLost = not(...ORDER_NUMBERS.map((number) => not(...isLost(number))));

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
    { id: 'repeats', label: 'App repeats', off: { knobs: { sends: 'once' } } },
    { id: 'ids', label: 'Sam checks IDs', off: { knobs: { deduplication: 'never' } } },
  ],
  outcomes: [
    {
      when: [hasExtraPizza],
      text: '{pizzas} pizzas, {extra} not ordered',
      status: 'violated',
      reaction: { person: 'Sam', mood: 'annoyed', says: 'Who pays for this?' },
    },
    ...hungryCustomers.map(
      ({ reaction }, i) =>
        ({
          when: isLost(i + 1),
          text: 'Sam baked {pizzas} of the 4 pizzas',
          status: 'violated',
          reaction,
        }) as const,
    ),
    { when: [not(isAllBaked)], text: '{pizzas} of 4 pizzas so far', status: 'degraded' },
    { when: [isStillRepeating], text: '4 pizzas, but the app still waits', status: 'degraded' },
    { when: [hasGivenUp], text: '4 pizzas, but the app gave up on {givenUp}', status: 'degraded' },
    { when: [isAllBaked], text: '4 orders, 4 pizzas', status: 'ok' },
  ],
  reasons: [
    say(
      'No “OK” came in time, so the app repeated an order that did arrive. Sam baked every copy.',
      hasExtraPizza,
    ),
    say('The app sends each order only once, so a lost order stays lost.', isAnyLost, sendsOnce),
    say(
      'An order was lost, and then the app’s crash ended the repeats. A sender must keep its orders on disk.',
      isAnyLost,
      hasAppCrashed,
    ),
    say(
      'The app is down, so it takes no more orders.',
      run.counts('orders', { atMost: 3 }),
      now.node('app', { status: 'crashed' }),
    ),
    say(
      'No order is forgotten: the app is still repeating. But only a copy that reaches Sam can become a pizza.',
      not(isAllBaked),
      isStillRepeating,
    ),
    say(
      'Sam has baked every order, but the app can’t know that until each “OK” gets through.',
      isStillRepeating,
    ),
    say('Sam baked every order. But an “OK” didn’t come in time, and the app never asks again.', hasGivenUp),
    say(
      'The app repeated each unconfirmed order, so none stayed lost. Sam skipped the copies that he already had.',
      losesOrder,
      hasSkipped,
    ),
    say('The app repeated an order that did arrive. Sam knew its number, and skipped it.', hasSkipped),
    say('The app sent repeats, and exactly one copy of each order reached Sam.', hasRepeated, isAllBaked),
    say('Every order reached Sam on its first try.', isAllBaked),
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
