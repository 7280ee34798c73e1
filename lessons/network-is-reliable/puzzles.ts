import { definePuzzles, goal, ms, not, now, run, say, sayTiming, used } from '#/course/author';
import brief from './brief';
import {
  hasAppCrashed,
  hasExtraPizza,
  hasGivenUp,
  hasOrder,
  hasPizzas,
  hungryCustomers,
  losesConfirmation,
} from './conditions';
import { liveScenario, puzzleScenario } from './scenario';
import timeline from './timeline';

const isOneHungry = run.counts('pizzas', 3);
const losesOrdersTo = (reason: string) => run.has({ type: 'dropped', kind: 'order', reason }, { atLeast: 2 });

export default definePuzzles(
  {
    kind: 'live',
    id: 'leave-one-hungry',
    replaces: ['one-hungry-customer'],
    title: 'Leave one customer hungry',
    situation:
      'Four customers order a pizza each. The app sends each order to Sam once, and gives up if his “OK” hasn’t come after 150 ms.',
    rules: 'Make the app give up on two or more orders, but leave only one customer hungry.',
    concept: 'At-most-once delivery',
    hints: [
      'Each order takes two messages. Which of them does Sam need to bake the pizza?',
      'Drop the “OK” of one order. Then drop a later order.',
    ],
    scenario: liveScenario,
    variant: { knobs: { lost: 0, sends: 'once' } },
    healthy: 'All is well: Sam bakes and confirms all four orders.',
    slider: 'travel-time',
    timeline,
    settleUs: 1150 * ms,
    goal: [isOneHungry, run.counts('givenUp', { atLeast: 2 })],
    solution: ['drop confirmation 1 kitchen>app', 'drop order 3 app>kitchen'],
    outcomes: [
      ...hungryCustomers.map(
        ({ isHungry, reaction }) =>
          ({
            when: [isOneHungry, isHungry],
            text: '{givenUp} given up, 1 hungry',
            status: 'degraded',
            reaction,
          }) as const,
      ),
      {
        when: [run.counts('pizzas', { atMost: 2 })],
        text: 'Sam baked {pizzas} of the 4 pizzas',
        status: 'degraded',
      },
      { when: [hasGivenUp], text: '{givenUp} given up, but all 4 eat', status: 'degraded' },
      { when: [run.counts('pizzas', 4)], text: '4 orders, 4 pizzas', status: 'ok' },
    ],
    explanations: [
      say(
        'One order never reached Sam. Another was baked, but its “OK” was lost. To the app, both look the same.',
        losesConfirmation,
        not(hasAppCrashed),
      ),
      say('One order never reached Sam. Another was baked, but got no “OK” in time. The app gave up anyway.'),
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
      say(
        'The app crashed, and forgot what it was waiting for. It must keep running to give up on an order.',
        run.has({ type: 'dropped', kind: 'confirmation', reason: 'receiver down' }),
      ),
      say(
        'Right idea, but your drop waits for a fourth “OK”, and Sam now sends only three. Drop one of those.',
        isOneHungry,
        used('drop confirmation 4'),
      ),
      say(
        'You are halfway: one order was lost. Now make the app give up on an order that Sam does bake.',
        isOneHungry,
      ),
      say('Sam bakes a pizza even if its “OK” gets lost. Now lose one order, too.', losesConfirmation),
      say('Sam bakes a pizza even if its “OK” comes too late. Now lose one order, too.', hasGivenUp),
      say('Every message arrived. What if you drop one?'),
    ],
  },
  {
    kind: 'break',
    id: 'extra-pizza',
    title: 'Get an extra pizza, lose no message',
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
  brief,
);
