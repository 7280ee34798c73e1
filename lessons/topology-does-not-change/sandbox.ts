import { anyOf, defineSandbox, not, now, run, say } from '#/course/author';
import {
  allBaked,
  hasAllPizzas,
  hasPhoneCrashed,
  hungry,
  isMisdirected,
  keepsOrderBack,
  liveMove,
  losesOrder,
  misdirected,
  usesStaleCopy,
} from './move';

const drains = not(now.params({ gracePeriodUs: 0 }));
const hasTimeout = anyOf(
  ...[1, 2, 3].map((order) => run.has({ type: 'timer fired', name: `wait for order ${order}` })),
);
const bakesWhileDraining = anyOf(
  ...[1, 2, 3].map((nth) =>
    run.inOrder(
      { type: 'persisted', key: 'moved at' },
      { type: 'persisted', node: 'old', key: 'ledger', nth },
    ),
  ),
);
const outlivesBook = [
  hasAllPizzas,
  now.node('book', { status: 'crashed' }),
  run.inOrder({ type: 'crashed', node: 'book' }, { type: 'timer fired', name: 'next order', nth: 2 }),
];

export default defineSandbox({
  ...liveMove,
  replays: 'order-at-the-old-address',
  attack: ['slider 6'],
  rules: 'Try to get an order to the hairdresser now.',
  healthy: 'All is well: Sam moves, and both addresses work for the next 7 s.',
  variant: { knobs: { 'grace-period': 7 } },
  switches: [{ id: 'drain', label: 'Drain Elm St for 7 s', off: { knobs: { 'grace-period': 0 } } }],
  outcomes: [
    { ...misdirected, status: 'violated' },
    hungry,
    { when: [hasTimeout], text: '3 pizzas baked, but a timeout', status: 'degraded' },
    allBaked,
  ],
  reasons: [
    say(
      'An order arrived after the drain had ended. A drain must cover the TTL and the network’s delays.',
      isMisdirected,
      drains,
    ),
    say('Elm St closed at once, while Nora’s phone still had its address.', ...usesStaleCopy),
    say('Elm St closed at once, while its address or an order was still on the way.', isMisdirected),
    say(
      'An order was lost on its way, or met a crashed kitchen. Draining doesn’t help with that.',
      losesOrder,
    ),
    say(
      'The phone had no copy of the address, and got none from the book in time. So it couldn’t order.',
      keepsOrderBack,
      not(hasPhoneCrashed),
    ),
    say('Nora’s phone crashed, and didn’t send every order.', keepsOrderBack, hasPhoneCrashed),
    say(
      'Every order found a kitchen, but not every pizza reached Nora in the 3 s that her phone waits.',
      hasAllPizzas,
      hasTimeout,
    ),
    say(
      'The phone used its copy, so it didn’t need the book. That is the good side of a long TTL.',
      ...outlivesBook,
    ),
    say(
      'An order reached Elm St after the move, and the kitchen there was still open.',
      hasAllPizzas,
      bakesWhileDraining,
    ),
    say('No order reached Elm St after the move, so this run needed no draining.', hasAllPizzas),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Get an order to the hairdresser although Sam drains.',
      when: [isMisdirected, drains],
      hint: 'Let the phone keep “Elm St” for its last order. Then make that order slow.',
      solution: ['slider 7', 'delay nora old 2000ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Keep the book down from before the second order, and still get 3 pizzas.',
      when: outlivesBook,
      hint: 'Let the crash begin after the first lookup. How long must that one answer last?',
      solution: ['slider 7', 'crash book from 2000ms'],
    },
  ],
});
