import {
  breaks,
  definePuzzles,
  goal,
  ms,
  not,
  run,
  say,
  second,
  sliderChoice,
  withoutNodes,
} from '#/course/author';
import {
  allBaked,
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
  noraAlone,
  secondOrder,
  usesStaleCopy,
} from './move';
import scenario, { moveAt } from './scenario';
import timeline from './timeline';

const hasUsedOakStreet = run.has({ type: 'persisted', node: 'new', key: 'ledger' });
const answerArrives = { type: 'delivered', kind: 'address' } as const;

const wrongOrders = { number: 'misdirected', label: 'Wrong shop', atMost: 0 };
const lookups = { number: 'lookups', label: 'Lookups', atMost: 2 };

export default definePuzzles(
  {
    kind: 'live',
    id: 'order-at-the-old-address',
    replaces: ['order-at-the-hairdresser'],
    title: 'Send an order to the wrong shop',
    situation:
      'Nora’s phone finds Sam’s kitchen in an address book, and keeps the answer for a while. After her first pizza, Sam moves, and a hairdresser gets his old shop.',
    rules: 'The book changes as soon as Sam moves. Get an order to the hairdresser anyway.',
    concept: 'Stale cache',
    hints: [
      'Watch the address under Nora. When does her phone ask the book?',
      'Let her phone keep “Elm St” until she orders again.',
    ],
    ...liveMove,
    healthy: 'All is well: Nora’s phone asks before each order, so it follows Sam to Oak St.',
    goal: [isMisdirected],
    solution: ['slider 6'],
    outcomes: [{ ...misdirected, status: 'degraded' }, hungry, allBaked],
    explanations: [
      {
        ...say(
          'When Nora ordered again, her phone still had “Elm St”, so it didn’t ask the book.',
          ...usesStaleCopy,
        ),
        keyMoment: keepsOldAddress,
      },
      {
        ...say('“Elm St” was true when the book said it. But Sam moved before the order got there.'),
        keyMoment: arrivesTooLate,
      },
    ],
    misses: [
      say('Your fault stopped an order. You need one that arrives, but at the old address.', losesOrder),
      say(
        'Without an answer from the book in time, the phone can’t order. Let it use an old answer instead.',
        keepsOrderBack,
        not(hasPhoneCrashed),
      ),
      say(
        'A phone that is down orders nothing, and forgets the address. You need it to remember.',
        keepsOrderBack,
        hasPhoneCrashed,
      ),
      say(
        'Nora’s copy of “Elm St” expired {gap} before her second order, so the phone asked the book again.',
        run.inOrder({ type: 'timer fired', name: 'address expiry' }, secondOrder),
        run.has({ ...answerArrives, message: 1, contains: 'old' }),
      ),
      say(
        'After the move, the phone asked the book, and heard “Oak St”. What if it still had “Elm St”?',
        hasAllPizzas,
        hasUsedOakStreet,
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'plan-the-move',
    replaces: ['move-safely'],
    title: 'Move without a wrong order',
    situation:
      'Nora orders five pizzas. Her phone keeps Sam’s address for one TTL (time to live). Just after her first lookup, Sam moves to Oak St. When he closes Elm St, a hairdresser gets it.',
    rules: 'Get all five orders to a kitchen, with at most 2 lookups.',
    concept: 'Draining',
    hints: [
      'First find a TTL that needs few lookups. How long after the move can the phone then still use Elm St?',
    ],
    scenario: { ...noraAlone, stop: { atUs: 20 * second } },
    variant: { params: { orders: 5 }, workload: moveAt(second) },
    timeline: { ...timeline, untilUs: 20 * second },
    choices: [
      sliderChoice('TTL', [1, 2, 4, 8, 12, 16], 1, (ttl) => [`${ttl} s`, { knobs: { 'address-ttl': ttl } }]),
      sliderChoice('Close Elm St', [0, 2, 4, 6, 8, 10, 12], 0, (seconds) => [
        seconds === 0 ? 'at once' : `after ${seconds} s`,
        { knobs: { 'grace-period': seconds } },
      ]),
    ],
    trials: [
      {
        title: 'Sam moves',
        limits: [wrongOrders, lookups],
        failures: [
          say(
            'Even Nora’s first order found Elm St closed, and no TTL can prevent that. Can Elm St stay open?',
            run.has({ type: 'sent', kind: 'wrong address', contains: 1 }),
          ),
          say(
            'Elm St closed while Nora’s phone still used its address. How long can a copy last after the move?',
            breaks(wrongOrders),
          ),
          say(
            'Every order found a kitchen. But the phone forgets the address so soon that it made {lookups} lookups.',
            breaks(lookups),
          ),
        ],
        success: 'Elm St stayed open until Nora’s last order for it had arrived.',
        keyMoments: [arrivesTooLate, ...[3, 2, 1].map(findsOldKitchen)],
      },
    ],
    outcomes: [
      { ...misdirected, status: 'degraded' },
      { when: [breaks(lookups)], text: 'Too many lookups', status: 'degraded' },
      { when: [not(isMisdirected)], text: '5 pizzas, with {lookups} lookups', status: 'ok' },
    ],
    explanation:
      'An old address does no harm as long as it still works, and keeping it working is called draining. A longer TTL saves lookups, but the old place must then stay open for longer.',
  },
  {
    kind: 'break',
    id: 'outlive-the-drain',
    title: 'Send Ben to the hairdresser',
    situation:
      'Sam’s kitchen just moved to Oak St. In 5 s, a hairdresser gets Elm St. Ben orders four times, 2 s apart. He keeps the last address that he received for 5 s, and asks if he has none.',
    rules:
      'Get one of Ben’s orders to Oak St, and one to the hairdresser. The address book’s answers wait for your tap.',
    concept: 'Stale address',
    hints: [
      'Ben’s 5 s begin when an answer arrives, however old that answer is.',
      'Without an answer, Ben asks again. Which of the two answers should he get last?',
    ],
    scenario: withoutNodes(scenario, 'nora', 'ivy'),
    variant: {
      knobs: { 'address-ttl': 5, 'grace-period': 5 },
      params: { timeoutUs: 10 * second },
      workload: moveAt(100 * ms),
    },
    network: { holds: ['address'], untilUs: 6 * second, opening: ['wait'] },
    goals: [
      goal('Oak St bakes a pizza', 'Oak St baked no pizza', hasUsedOakStreet),
      goal('The hairdresser gets an order', 'The hairdresser got no order', isMisdirected),
    ],
    outcomes: [
      {
        when: [isMisdirected, hasUsedOakStreet],
        decidedBy: [{ type: 'delivered', kind: 'address', message: 1 }],
        text: 'An old address sent Ben to the hairdresser',
        status: 'degraded',
        reaction: { person: 'Ben', mood: 'annoyed', says: 'But I had the new address!' },
      },
      {
        when: [isMisdirected],
        text: 'Ben never ordered at Oak St',
        status: 'degraded',
        reaction: { person: 'Ben', mood: 'annoyed', says: 'A hairdresser? Where did Sam go?' },
      },
      {
        when: [run.counts('missing', 0), run.has({ type: 'persisted', node: 'old', key: 'ledger' })],
        text: 'Every order found a kitchen',
        status: 'ok',
      },
      {
        when: [run.counts('missing', 0)],
        text: 'Every order went to Oak St',
        status: 'ok',
        reaction: { person: 'Ben', mood: 'pleased', says: 'I used the new address.' },
      },
      {
        when: [run.counts('missing', { atLeast: 1 })],
        text: 'No address, so Ben waits',
        status: 'degraded',
        reaction: { person: 'Ben', mood: 'waiting', says: 'Where is Sam’s kitchen?' },
      },
    ],
    explanations: [
      say(
        'Ben already knew Oak St, but your late answer replaced it with Elm St. His 5 s began only when that answer arrived, so his copy lasted longer than the old kitchen. Drain for at least one TTL plus the time that messages can be on their way.',
      ),
    ],
    deadEnds: [
      say(
        'Ben has sent all four orders. An address that arrives now changes nothing.',
        run.counts('orders', 4),
        run.counts('pizzas', { atLeast: 1 }),
      ),
      say(
        'Ben’s last order is placed. All the waiting orders go to one address, and you need both.',
        run.counts('orders', 4),
      ),
      say(
        'Ben got “Elm St” at once, so he forgets it just as the old kitchen closes.',
        run.counts('orders', 1),
      ),
      say(
        'Oak St has no order yet. To get one there, you must replace “Elm St”, and no answer brings it back.',
        not(hasUsedOakStreet),
      ),
      say('Ben has “Oak St” again, and no old answer is left to replace it.'),
    ],
  },
);
