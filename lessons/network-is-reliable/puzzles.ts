import {
  allOf,
  anyOf,
  definePuzzles,
  disturbed,
  goal,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  sayMissed,
  sayTiming,
  used,
} from '#/course/author';
import brief from './brief';
import {
  baking,
  CUSTOMER_NAMES,
  forgetsOrder,
  hasExtraPizza,
  hasGivenUp,
  hasOrder,
  hasPizzas,
  ORDER_NUMBERS,
  timeout,
} from './conditions';
import { liveScenario, puzzleScenario } from './scenario';
import timeline from './timeline';

const isOneHungry = run.counts('pizzas', 3);
const losesOrdersTo = (reason: string) => run.has({ type: 'dropped', kind: 'order', reason }, { atLeast: 2 });
const losesConfirmation = run.has({ type: 'dropped', kind: 'confirmation' });
const losesFirst = (kind: string) => run.has({ type: 'dropped', kind, message: 1 });

/** By this order's timeout, the app has given up on a lost order and on a baked one. */
const givesUpOnBoth = (last: number) => {
  const numbers = ORDER_NUMBERS.slice(0, last);
  return [
    anyOf(...numbers.map((n) => allOf(run.has(timeout(n)), hasPizzas(n, 0)))),
    anyOf(...numbers.map((n) => allOf(run.has(timeout(n)), run.inOrder(baking(n), timeout(last))))),
  ];
};

export default definePuzzles(
  {
    kind: 'live',
    id: 'lose-one-order',
    replaces: ['one-hungry-customer', 'leave-one-hungry'],
    title: 'Leave one customer hungry',
    situation:
      'Four customers order a pizza each. The app sends each order to Sam once, and gives up if his “OK” hasn’t come after 150 ms.',
    rules: 'Leave one customer hungry. Also make the app give up on an order that Sam bakes.',
    concept: 'At-most-once delivery',
    hints: [
      'Each order takes two messages. Which of them does Sam need to bake the pizza?',
      'A lost “OK” makes the app give up too. Does its customer stay hungry?',
    ],
    scenario: liveScenario,
    variant: { knobs: { lost: 0, sends: 'once' } },
    healthy: 'All is well: Sam bakes and confirms all four orders.',
    slider: 'lost',
    timeline,
    settleUs: 1150 * ms,
    goal: [isOneHungry, run.counts('givenUp', { atLeast: 2 })],
    solution: ['drop confirmation 1 kitchen>app', 'drop order 3 app>kitchen'],
    outcomes: [
      ...CUSTOMER_NAMES.map(
        (person, i) =>
          ({
            when: [isOneHungry, hasPizzas(i + 1, 0)],
            text: `Customer #${i + 1} stays hungry`,
            status: 'degraded',
            reaction: { person, mood: 'annoyed', says: 'My pizza?' },
          }) as const,
      ),
      {
        when: [run.counts('pizzas', { atMost: 2 })],
        text: 'Sam baked {pizzas} of the 4 pizzas',
        status: 'degraded',
      },
      { when: [hasGivenUp], text: 'All 4 customers eat', status: 'degraded' },
      { when: [run.counts('pizzas', 4)], text: 'All 4 customers eat', status: 'ok' },
    ],
    explanations: [
      ...ORDER_NUMBERS.slice(1).map((last) => ({
        ...say(
          'The app gave up on an order that Sam never saw, and on one that he baked. To the app, both look the same.',
          ...givesUpOnBoth(last),
        ),
        keyMoment: keyMoment(
          { after: timeout(last) },
          'The app has given up on a baked order, and on a lost one.',
          ...givesUpOnBoth(last),
        ),
      })),
      say('One order never reached Sam. But the app also gave up on an order that he baked.'),
    ],
    misses: [
      say(
        'A crashed app takes no more orders. Leave it running, and attack its messages.',
        run.counts('orders', { atMost: 3 }),
      ),
      sayTiming(
        'Sam missed each order that came while he was down. Can he miss only one?',
        losesOrdersTo('receiver down'),
      ),
      sayTiming(
        'The cut stopped several orders. Can a shorter cut stop only one, and one “OK”?',
        losesOrdersTo('cut'),
      ),
      say(
        'Each lost order leaves a customer hungry. Can you lose only one?',
        run.counts('pizzas', { atMost: 2 }),
      ),
      say('The crash made the app forget an order, instead of giving up on it.', forgetsOrder),
      say(
        'Right idea, but your drop waits for a fourth “OK”, and Sam now sends only three. Drop one of those.',
        isOneHungry,
        used('drop confirmation 4'),
      ),
      say(
        'But the app gave up on only that order. Can it also give up on one that Sam does bake?',
        isOneHungry,
      ),
      say(
        'A lost “OK” made the app give up, but Sam had baked that pizza. Now lose one order, too.',
        losesConfirmation,
        hasGivenUp,
      ),
      say(
        'The app gave up before an “OK” was back, but Sam still baked that pizza. Now lose one order, too.',
        hasGivenUp,
      ),
      say(
        'Your delay lost no order, and each “OK” still came within 150 ms.',
        anyOf(disturbed('order'), disturbed('confirmation')),
      ),
      say('By luck, no message was lost this time. Try more loss.', used('slider')),
      sayTiming('Your fault stopped no order and no “OK”.'),
    ],
    harderGoal: {
      id: 'three-pizzas',
      text: 'The app now repeats. Get 3 pizzas for one order.',
      when: [hasPizzas(1, 3)],
      system: {
        slider: 'travel-time',
        variant: { knobs: { lost: 0 }, params: { orders: 1 } },
        faultDurationUs: 100 * ms,
        timeline: {
          ...timeline,
          untilUs: 780 * ms,
          arrows: [
            { on: { type: 'sent', kind: 'order' }, label: '#1' },
            { on: { type: 'sent', kind: 'confirmation' }, label: 'OK', isDeciding: true },
          ],
          marks: [...timeline.marks, { on: timeout(1), label: 'repeats', tone: 'waiting' }],
        },
      },
      start: ['slider 60', 'cut app kitchen from 30ms to 130ms'],
      prompt: 'The app repeats every 150 ms, until it hears “OK”. Drag “Link cut”, and set the delay.',
      hint: 'Two “OK”s must fail, and the cut can stop only one. How else can an “OK” fail?',
      solution: ['slider 100', 'cut app kitchen from 140ms to 240ms'],
      outcomes: [
        { when: [hasExtraPizza], text: '{pizzas} pizzas for one order', status: 'violated' },
        { when: [hasPizzas(1, 1)], text: 'Only one pizza', status: 'ok' },
      ],
      explanations: [
        {
          ...say('A lost order costs only time. But a lost “OK” costs a pizza, and so does a late one.'),
          keyMoment: keyMoment(
            { after: { ...baking(1), nth: 3 } },
            'After a lost “OK” and a late one, Sam bakes a third pizza.',
            losesFirst('confirmation'),
            hasPizzas(1, 3),
          ),
        },
      ],
      misses: [
        sayTiming(
          'A late “OK” cost an extra pizza. Your cut stopped an order, and a lost order adds no pizza.',
          losesFirst('order'),
          hasExtraPizza,
        ),
        sayTiming(
          'Your cut stopped the order before Sam saw it, so the repeat only replaced it.',
          losesFirst('order'),
        ),
        say(
          'The lost “OK” cost an extra pizza. But the next “OK” came within 150 ms, and ended the repeats.',
          losesFirst('confirmation'),
        ),
        sayMissed(
          { on: { type: 'sent', kind: 'confirmation' }, name: 'the first “OK”' },
          '{miss} That “OK” ended the repeats.',
        ),
      ],
    },
  },
  brief,
  {
    kind: 'break',
    id: 'extra-pizza',
    title: 'Get an extra pizza, lose no message',
    isOptional: true,
    situation:
      'An app sends two orders, and repeats each until Sam confirms it. Sam bakes a pizza for every order message.',
    rules:
      'Make Sam bake order #1 twice, and #2 once. Tap every message to deliver it. Press Wait to let time pass.',
    concept: 'At-least-once delivery',
    hints: [
      'The app can’t tell a late message from a lost message.',
      'When you press Wait, the app repeats every order that has no “OK”. Which order should that be?',
    ],
    scenario: puzzleScenario,
    variant: { params: { orders: 2, intervalUs: 1 } },
    network: { holds: ['order', 'confirmation'], untilUs: 310 * ms, opening: ['wait'] },
    goals: [
      goal('Two pizzas for order #1', 'Order #1 didn’t get exactly 2 pizzas', hasPizzas(1, 2)),
      goal('One for #2', 'Order #2 didn’t get exactly 1 pizza', hasPizzas(2, 1)),
      goal(
        'No message is left waiting',
        'A message is still waiting',
        not(now.waiting('order')),
        not(now.waiting('confirmation')),
      ),
    ],
    outcomes: [
      {
        when: [hasPizzas(1, 2), hasPizzas(2, 1)],
        decidedBy: [{ type: 'timer fired', node: 'app', nth: 1 }],
        text: '3 pizzas for 2 orders',
        status: 'violated',
        reaction: { person: 'Sam', mood: 'annoyed', says: 'The app repeated #1. I baked both!' },
      },
      {
        when: [hasPizzas(1, 1), hasPizzas(2, 2)],
        text: '#2 was baked twice, not #1',
        status: 'violated',
        reaction: { person: 'Sam', mood: 'annoyed', says: 'The app repeated #2. I baked both!' },
      },
      {
        when: [hasExtraPizza],
        text: 'Too many pizzas for one order',
        status: 'violated',
        reaction: { person: 'Sam', mood: 'annoyed', says: 'I baked every copy I got!' },
      },
      {
        when: [run.counts('pizzas', 2)],
        decidedBy: [
          { type: 'delivered', kind: 'confirmation', contains: { from: 'app', orderNumber: 1 }, nth: 1 },
        ],
        text: '2 orders, 2 pizzas',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'Each order reached me once.' },
      },
    ],
    explanations: [
      say(
        'Nothing was lost. The “OK” for #1 only came late, so the app repeated the order, and Sam baked both copies. The app shows “done” for both orders, and no error. If a sender repeats, the receiver must expect duplicates.',
      ),
    ],
    deadEnds: [
      say(
        'Order #2 had no “OK”, so the app repeated it. You must deliver both copies, and Sam will bake both.',
        hasOrder(2, { attempts: 2 }),
      ),
      say(
        'The app has sent order #1 three times. Delivering all three makes three pizzas.',
        hasOrder(1, { attempts: 3 }),
      ),
      say(
        'The app has its “OK” for #1, so it will never repeat that order.',
        hasOrder(1, { status: 'confirmed' }),
      ),
    ],
    fix: { variant: { knobs: { deduplication: 'with the work' } } },
  },
);
