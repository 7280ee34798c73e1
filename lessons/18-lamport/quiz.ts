import { ask, maybe, numbers, option, run } from '#/author';
import * as world from './worlds';

const doorGets = (is: number) => numbers({ 'number of door': is });
const ordered = { type: 'persisted', node: 'shop', nth: 2 } as const;
const inTheOven = { type: 'persisted', node: 'kitchen' } as const;

export const bet = ask.predict('bet', 'The door’s first number', world.byNumber, {
  question:
    'The newest line is “pizza 2 in the oven”, with number 4. Now the door opens. It hasn’t received a single message. Which number does its line get?',
  hints: [
    'Which numbers has the door seen?',
    'A server learns of other servers’ numbers only from messages.',
    'The door has seen no number at all. So it starts to count.',
  ],
  reason: 'A server counts on from the largest number it has seen, not from the largest there is.',
  options: [
    option('more', '5, because it happens last', doorGets(5))
      .because('The door can’t know that the kitchen is at 4. Nobody has told it.', 'M7')
      .rightIf('the kitchen has sent the door a message before', world.unlocked),
    option('same', '4, because nothing connects it with the other lines', doorGets(4))
      .because('Each server counts for itself. Equal numbers are a coincidence.', 'M45')
      .rightIf('the door has opened three times before', world.busyDoor),
    option('one', '1', doorGets(1)).because('The door has seen no number, so its first line gets 1.'),
  ],
});

export default [
  ask.predict('smaller-number', 'What a smaller number means', world.byNumber, {
    question:
      '“Pizza 2 ordered” has number 2. “Pizza 1 in the oven” has number 3. Can pizza 1 have been in the oven before pizza 2 was ordered?',
    hints: [
      'Does a message lead from one of these lines to the other?',
      'A smaller number doesn’t mean an earlier moment.',
      'Look at the times in the figure: 680 ms and 1,100 ms.',
    ],
    reason: 'Without a message between two events, their numbers don’t tell you which came first.',
    options: [
      option('ordered', 'No. “Pizza 2 ordered” has the smaller number, so it came first.', [
        { earlier: ordered, later: inTheOven },
      ])
        .because(
          'Pizza 1 was in the oven 420 ms earlier. Shop didn’t know that, and counted on from 1.',
          'M7',
        )
        .rightIf('pizza 2 is ordered 20 ms after pizza 1', world.ordersTogether),
      option('oven', 'Yes. The numbers don’t tell you which came first.', [
        { earlier: inTheOven, later: ordered },
      ]).because('No message connects the two lines. Here, pizza 1 was in the oven 420 ms earlier.'),
    ],
  }),
  ask.diagnose('what-the-door-knows', 'What the door knows', world.byNumber, {
    question:
      'You are the door. You have just opened, and your line got number 1. What may have happened before?',
    hints: [
      'You know only what messages have told you.',
      'Which of these would have brought you a number?',
      'If a message had reached you, your line would have a larger number.',
    ],
    reason: 'Number 1 says that no message has reached you. It doesn’t say that nothing has happened.',
    node: 'door',
    worlds: [
      maybe('nothing', 'Nothing. Nobody has ordered a pizza.', world.onlyTheDoor).because(
        'You haven’t heard anything, and there was nothing to hear.',
      ),
      maybe('two-pizzas', 'Two pizzas were ordered, and both are in the oven.', world.byNumber).because(
        'Six lines were written, and none of the messages went to you.',
        'M7',
      ),
      maybe('lost', 'The kitchen sent you a message, and it got lost.', world.unlockLost).because(
        'A lost message brings you no number.',
      ),
      maybe('arrived', 'The kitchen sent you a message, and it arrived.', world.unlocked).because(
        'Then you would have seen 4, and your line would have number 5.',
      ),
    ],
  }),
  ask.order('possible-order', 'Five lines without numbers', world.byNumber, {
    question: 'You find five lines without clocks or numbers. Put them in an order that can have happened.',
    hints: [
      'Which lines led to which other lines?',
      'A pizza is ordered, then paid for, then baked. Shop writes its own lines one after the other.',
      'Start with “pizza 1 ordered”. The door may stand anywhere.',
    ],
    events: [
      { id: 'oven-1', text: 'Kitchen: pizza 1 in the oven', when: inTheOven },
      { id: 'door', text: 'Door: opened', when: { type: 'persisted', node: 'door' } },
      { id: 'ordered-2', text: 'Shop: pizza 2 ordered', when: ordered },
      { id: 'paid-1', text: 'Payment: pizza 1 paid', when: { type: 'persisted', node: 'payment' } },
      { id: 'ordered-1', text: 'Shop: pizza 1 ordered', when: { type: 'persisted', node: 'shop' } },
    ],
    reason: 'Several orders are possible. All of them put causes before effects.',
  }),
  ask.tune('slow-network', 'Message delay and a slow clock', world.withDelay(40, -100), {
    question:
      'The log is sorted by clock, and Payment’s clock is 100 ms slow. Which message delay makes the log right, with pizza 1 in the oven at most 250 ms after its order?',
    hints: [
      'When does a slow clock put an effect above its cause?',
      'The log is right if a message takes at least as long as the clock is slow.',
      'Two messages lead from the order to the oven. Each may take at most 125 ms.',
    ],
    knobs: ['latency'],
    must: {
      'every line stands below its cause': run.keeps('every line stands below its cause'),
      'pizza 1 is in the oven within 250 ms': run.counts('took', { atMost: 250 }),
    },
    solution: { latency: 110 },
    decoys: [
      { knobs: { latency: 80 }, because: 'Payment’s line is 20 ms too early.' },
      { knobs: { latency: 150 }, because: 'The log is right, but the pizza waits for 300 ms.' },
    ],
    reason: 'The faster your network is, the better your clocks have to be.',
  }),
];
