import { definePuzzles, goal, ms, not, run, say, second, withoutNodes } from '#/course/author';
import scenario from './scenario';

const hasUsedOakStreet = run.has({ type: 'persisted', node: 'new', key: 'ledger' });

export default definePuzzles({
  kind: 'break',
  id: 'outlive-the-drain',
  title: 'Send Ben to the hairdresser',
  rules:
    'Sam’s kitchen just moved to Oak St. In 5 s, a hairdresser gets Elm St. Ben orders four times, 2 s apart. He keeps the last address he received for 5 s, and asks if he has none. Get an order to each shop, by delaying the addresses.',
  concept: 'Stale address',
  hints: [
    'Ben’s 5 s begin when an answer arrives, however old that answer is.',
    'Without an answer, Ben asks again. Which of the two answers should he get last?',
  ],
  scenario: withoutNodes(scenario, 'nora', 'ivy'),
  variant: {
    knobs: { 'address-ttl': 5, 'grace-period': 5 },
    params: { timeoutUs: 10 * second },
    workload: [
      { at: 100 * ms, node: 'old', op: { f: 'move out' } },
      { at: 100 * ms, node: 'book', op: { f: 'move' } },
    ],
  },
  network: { holds: ['address'], untilUs: 6 * second, opening: ['wait'] },
  goals: [
    goal('Oak St bakes a pizza', 'Oak St baked no pizza', hasUsedOakStreet),
    goal(
      'The hairdresser gets an order',
      'The hairdresser got no order',
      run.counts('misdirected', { atLeast: 1 }),
    ),
  ],
  outcomes: [
    {
      when: [run.counts('misdirected', { atLeast: 1 }), hasUsedOakStreet],
      decidedBy: [{ type: 'delivered', kind: 'address', message: 1 }],
      text: 'An old address sent Ben to the hairdresser',
      status: 'degraded',
    },
    {
      when: [run.counts('misdirected', { atLeast: 1 })],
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
      'Ben already knew Oak St, but your late answer replaced it with Elm St. His 5 s began only when that answer arrived, so his copy lasted longer than the old kitchen. Drain for one TTL plus the time that messages can be on their way.',
    ),
  ],
  deadEnds: [
    say(
      'Ben has placed his last order, and all are sent. A new address changes nothing now.',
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
});
