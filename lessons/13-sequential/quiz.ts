import { ask, option } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'One server sets the order', world.lisbon, {
  question:
    'Now a server in Lisbon gives every buzz its number, and both screens follow the numbers. Ann presses first, and Ben 10 ms later. Who is first on the screens?',
  hints: [
    'Who can ask Lisbon for a number sooner?',
    'Ann’s buzz needs 30 ms to Lisbon.',
    'Ben is in Lisbon. He presses after 10 ms, and gets his number at once.',
  ],
  reason:
    'The numbers follow the order in which the buzzes reach Lisbon, not the order in which people press.',
  options: [
    option('ann', 'Ann, on both screens. She pressed first.', [
      world.first('Oslo', 'Ann'),
      world.first('Lisbon', 'Ann'),
    ])
      .because('Lisbon can’t know that. When Ben presses, Ann’s buzz is still on its way.', 'M24')
      .rightIf('the server that gives the numbers is in Oslo', world.oslo),
    option('own', 'On each screen, the player who is there', [
      world.first('Oslo', 'Ann'),
      world.first('Lisbon', 'Ben'),
    ])
      .because(
        'Oslo doesn’t show Ann’s name until it has her number. By then it knows that Ben is number 1.',
        'M39',
      )
      .rightIf('nobody sets the order', world.nobody),
    option('ben', 'Ben, on both screens', [world.first('Oslo', 'Ben'), world.first('Lisbon', 'Ben')]).because(
      'His buzz is in Lisbon first, so he gets number 1. Ann’s buzz needs 30 ms to get there.',
    ),
  ],
});

export default [
  ask.strongestModel('late', 'A screen that is late', {
    question:
      'Ben has buzzed, and Lisbon’s screen shows him. Oslo’s screen shows nobody for a while, and then Ben. What is the strongest promise that this run keeps?',
    hints: [
      'Does Oslo’s screen start to look before Ben’s buzz has ended, or after?',
      'Linearizability: after a write has ended, every new read must see it.',
      'Oslo reads “nobody” after Ben’s buzz has ended. Can you still find one order for all steps?',
    ],
    subject: world.late,
    expects: 'sequential',
    reason: 'A screen may be late. It only has to show the same order as the others.',
    options: [
      {
        model: 'linearizable',
        because: 'Oslo reads “nobody” after Ben’s buzz has ended. That is a stale read.',
        misconception: 'M24',
      },
      {
        model: 'sequential',
        because: 'One order fits: Oslo sees nobody, Ben buzzes, and then both screens show Ben.',
      },
    ],
  }),
  ask.strongestModel('two-orders', 'Two screens, two orders', {
    question:
      'Oslo’s screen shows Ann and then Ben. Lisbon’s screen shows Ben and then Ann. What is the strongest promise that this run keeps?',
    hints: [
      'Try to put both buzzes into one order.',
      'Oslo needs Ann before Ben.',
      'Lisbon needs Ben before Ann. Can one order do both?',
    ],
    subject: world.twoOrders,
    expects: 'none',
    reason: 'Sequential consistency needs one order that fits all screens. Here there is none.',
    options: [
      { model: 'linearizable', because: 'That would also need one order for all, and there is none.' },
      {
        model: 'sequential',
        because: 'Each screen has an order, but they are two different orders.',
        misconception: 'M39',
      },
    ],
  }),
  ask.predict('near', 'Two buzzes on a fast network', world.nobodyNear, {
    question:
      'Nobody sets the order, and a message takes only 5 ms. Ben presses 10 ms after Ann. Who is first on the screens?',
    hints: [
      'Where is Ann’s buzz when Ben presses?',
      'It needs 5 ms to Lisbon, and Ben waits for 10 ms.',
      'Lisbon’s screen shows Ann before Ben has pressed.',
    ],
    reason:
      'Two changes can only be seen in different orders if both are made before either has reached the other side.',
    options: [
      option('ann', 'Ann, on both screens', [
        world.first('Oslo', 'Ann'),
        world.first('Lisbon', 'Ann'),
      ]).because('Her name is on Lisbon’s screen before Ben presses.'),
      option('own', 'On each screen, the player who is there', [
        world.first('Oslo', 'Ann'),
        world.first('Lisbon', 'Ben'),
      ])
        .because('Ann’s buzz is in Lisbon after 5 ms, before Ben presses.', 'M39')
        .rightIf('a message takes 30 ms', world.nobody),
    ],
  }),
  ask.order('order', 'How a buzz gets its number', world.lisbon, {
    question: 'Lisbon sets the order. Ann presses first, and Ben 10 ms later. Put the events in order.',
    hints: [
      'Nobody sees a name before it has a number.',
      'Ben’s number is there at once. Oslo hears of it 30 ms later.',
      'Ann’s own name comes up in Oslo last.',
    ],
    reason: 'Oslo shows Ben before Ann, because it follows Lisbon’s numbers.',
    events: [
      { id: 'ben', text: 'Lisbon shows Ben', when: { type: 'persisted', node: 'Lisbon', nth: 1 } },
      { id: 'ann', text: 'Lisbon shows Ann', when: { type: 'persisted', node: 'Lisbon', nth: 2 } },
      { id: 'oslo', text: 'Oslo shows Ann', when: { type: 'persisted', node: 'Oslo', nth: 2 } },
    ],
  }),
];
