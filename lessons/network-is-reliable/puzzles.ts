import {
  constantLatency,
  definePuzzles,
  goal,
  link,
  lose,
  message,
  ms,
  not,
  now,
  run,
  say,
} from '#/course/author';
import scenario from './scenario';

const hasOrder = (number: number, fields: { attempts?: number; status?: string }) =>
  now.node('app', { state: { orders: { [number]: fields } } });
const hasPizzas = (orderNumber: number, count: number) =>
  run.has({ type: 'persisted', key: 'ledger', contains: { from: 'app', orderNumber, amount: 1 } }, count);

const repeatAfter = (timeoutMs: number) => ({
  id: `after-${timeoutMs}`,
  label: `${timeoutMs} ms`,
  variant: { knobs: { 'repeat-after': timeoutMs } },
});
const sendsOnce = now.params({ sends: 'once' });
const hasExtraPizza = run.counts('pizzas', { atLeast: 2 });
const hasRepeated = run.has({ type: 'sent', kind: 'order' }, { atLeast: 2 });
const isConfirmed = hasOrder(1, { status: 'confirmed' });
const isLate = not(run.counts('slowestMs', { atMost: 700 }));
const tooLate = say(
  'No confirmation after 700 ms. The app repeated the order after 500 ms, and the confirmation needs 240 ms more.',
  isLate,
);

export default definePuzzles(
  {
    kind: 'break',
    id: 'extra-pizza',
    title: 'Get an extra pizza, lose no message',
    rules:
      'An app orders two pizzas, and repeats each order until Sam confirms it. Sam bakes a pizza for every order message. Make him bake only order #1 twice. You may delay messages, but must deliver them all in the end.',
    concept: 'At-least-once delivery',
    hints: [
      'The app can’t tell a late message from a lost message.',
      'When you press Wait, the app repeats every order that has no confirmation. Which order should that be?',
    ],
    scenario,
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
        decidedBy: [{ type: 'timer fired', node: 'app' }],
        text: '3 pizzas for 2 orders',
        status: 'violated',
        reaction: { person: 'Sam', mood: 'annoyed', says: 'The app repeated #1. I baked both!' },
      },
      {
        when: [hasPizzas(1, 1), hasPizzas(2, 2)],
        decidedBy: [{ type: 'timer fired', node: 'app' }],
        text: '#2 was baked twice, not #1',
        status: 'violated',
        reaction: { person: 'Sam', mood: 'annoyed', says: 'The app repeated #2. I baked both!' },
      },
      {
        when: [run.counts('extra', { atLeast: 1 })],
        decidedBy: [{ type: 'timer fired', node: 'app' }],
        text: '{pizzas} pizzas for 2 orders',
        status: 'violated',
        reaction: { person: 'Sam', mood: 'annoyed', says: 'I baked every copy I got!' },
      },
      {
        when: [run.counts('pizzas', 2)],
        decidedBy: [{ type: 'delivered', kind: 'confirmation' }],
        text: '2 orders, 2 pizzas',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'Each order reached me once.' },
      },
    ],
    explanations: [
      say(
        'Nothing was lost. The confirmation for #1 only came late, so the app repeated the order, and Sam baked both copies. The app shows “done” for both orders, and no error. If a sender repeats, the receiver must expect duplicates.',
      ),
    ],
    deadEnds: [
      say(
        'Order #2 had no confirmation, so the app repeated it. You must deliver both copies, and Sam will bake both.',
        hasOrder(2, { attempts: 2 }),
      ),
      say(
        'The app has sent order #1 three times. Delivering all three makes three pizzas.',
        hasOrder(1, { attempts: 3 }),
      ),
      say(
        'The app has its confirmation for #1, so it will never repeat that order.',
        hasOrder(1, { status: 'confirmed' }),
      ),
    ],
    fix: { variant: { knobs: { deduplication: 'with the work' } } },
  },
  {
    kind: 'defend',
    id: 'one-pizza',
    title: 'Bake exactly one pizza',
    rules:
      'An app orders a pizza from Sam. Messages take 120 ms each way, and one may get lost. Get exactly one pizza, confirmed within 700 ms, and no repeat unless a message is lost. Choose when to repeat, and whether Sam remembers <Term name="message ID">message IDs</Term>.',
    concept: 'Retries with deduplication',
    hints: [
      'How soon can a confirmation be back? A repeated order needs the same time again.',
      'If only the confirmation gets lost, Sam sees the same order twice.',
    ],
    scenario: {
      ...scenario,
      links: [link('app', 'kitchen', constantLatency(120 * ms))],
      stop: { atUs: 800 * ms },
      playbackUsPerSecond: 110 * ms,
    },
    variant: { knobs: { lost: 0 }, params: { orders: 1 } },
    outcomes: [
      {
        when: [hasExtraPizza],
        text: '{pizzas} pizzas for 1 order',
        status: 'violated',
      },
      {
        when: [run.counts('pizzas', 0)],
        text: 'Order lost, so no pizza',
        status: 'degraded',
        reaction: { person: 'Sam', mood: 'waiting', says: 'I never got an order.' },
      },
      {
        when: [sendsOnce, not(isConfirmed)],
        text: 'Baked, but the app never knew',
        status: 'degraded',
      },
      {
        when: [isLate],
        text: 'Confirmed only after {slowestMs} ms',
        status: 'degraded',
        unit: '# ms',
        reaction: { person: 'Sam', mood: 'waiting', says: 'The repeat came so late.' },
      },
      {
        when: [isConfirmed, run.has({ type: 'delivered', kind: 'order' }, { atLeast: 2 })],
        text: 'A repeat, but only 1 pizza',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'I remember that ID.' },
      },
      {
        when: [isConfirmed],
        text: '1 pizza, confirmed in time',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'One order, one pizza.' },
      },
    ],
    choices: [
      {
        label: 'The app repeats after',
        options: [
          repeatAfter(150),
          repeatAfter(300),
          repeatAfter(500),
          { id: 'never', label: 'Never', variant: { knobs: { sends: 'once', 'repeat-after': 500 } } },
        ],
      },
      {
        label: 'Sam remembers',
        options: [
          { id: 'message', label: 'Nothing', variant: { knobs: { deduplication: 'never' } } },
          { id: 'number', label: 'Message IDs', variant: { knobs: { deduplication: 'with the work' } } },
        ],
      },
    ],
    trials: [
      {
        title: 'No loss',
        outcomes: [
          {
            when: [hasRepeated, run.counts('pizzas', 1)],
            text: 'Nothing lost, but the app repeated too soon',
            status: 'degraded',
          },
        ],
        failures: [
          say(
            'Nothing was lost, but the app repeated the order after 150 ms. The order and its confirmation need 240 ms together.',
            hasRepeated,
          ),
        ],
        success: 'One pizza, a confirmation after 240 ms, and no repeat.',
      },
      {
        title: 'Order lost',
        variant: { script: [lose(message('app', 'kitchen', 'order'), 60 * ms)] },
        failures: [
          say(
            'No pizza: Sam never saw the order, and the app never repeated it.',
            sendsOnce,
            run.counts('pizzas', 0),
          ),
          say(
            'Sam baked {pizzas} pizzas: the app repeated again before the confirmation could be back.',
            hasExtraPizza,
          ),
          tooLate,
        ],
        success: 'One pizza, and a confirmation in time: a repeat replaced the lost order.',
      },
      {
        title: 'Confirmation lost',
        variant: { script: [lose(message('kitchen', 'app', 'confirmation'), 60 * ms)] },
        failures: [
          say(
            'Sam baked the pizza, but the app has no confirmation, and never asks again.',
            sendsOnce,
            not(isConfirmed),
          ),
          say(
            'Sam baked {pizzas} pizzas. Only the confirmation was lost, but he treats a repeat as a new order.',
            hasExtraPizza,
          ),
          tooLate,
        ],
        success: 'One pizza: Sam remembered the ID, and only sent the confirmation again.',
      },
    ],
    explanation:
      'It takes both sides. The app’s repeat replaces a lost message, and the message ID lets Sam ignore a duplicate. Repeats still load the network, so wait a little longer than a normal round trip: here, 240 ms.',
  },
);
