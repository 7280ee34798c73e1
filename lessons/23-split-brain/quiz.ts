import { ask, option, run } from '#/author';
import * as world from './worlds';

const bookings = (is: number) => run.counts('bookings', is);
const sentByA = (is: number) => run.has({ type: 'sent', from: 'A', kind: 'write' }, is);
const bookedBy = (node: string) => run.ends(node === 'A' ? 'nora-books' : 'bob-books', 'ok');

export const bet = ask.predict('bet', 'A frozen server wakes up', world.twoInCharge, {
  question:
    'Server A has the lock, and reads that the table is free. Then it freezes. After 3 s, server B gets the lock and books the table for Bob. What happens when A wakes up?',
  hints: [
    'What does A remember from before it froze?',
    'It has the lock, and the table is free. Does anything tell it otherwise?',
    'Nobody has sent A a message. So it goes on where it stopped.',
  ],
  reason: 'A doesn’t know that it was frozen. It goes on with what it knew before.',
  options: [
    option('stops', 'A notices that it has lost the lock, and stops.', [bookings(1), sentByA(0)])
      .because('Nothing tells A that its lease is over, and it doesn’t look at its clock.', 'M15')
      .rightIf('A looks at its clock before it books', world.looks),
    option('refused', 'A sends its booking, and the storage refuses it.', [bookings(1), sentByA(1)])
      .because('This storage does what it is told. It doesn’t know which server has the lock.', 'M50')
      .rightIf('the storage checks lock numbers', world.numbered),
    option('twice', 'A books the same table for Nora.', [bookings(2)]).because(
      'For A, no time has passed. It believes that it has the lock and that the table is free.',
    ),
  ],
});

export default [
  ask.predict('longer-lease', 'A longer lease', world.longLease, {
    question:
      'The storage checks nothing. A freezes for 5 s again, but now a lease lasts 10 s. Who gets the table?',
    hints: [
      'When does B get the lock?',
      'A wakes up before its lease is over.',
      'A books the table and gives the lock back. Only then does B read.',
    ],
    reason:
      'A lease that is longer than the freeze avoids the problem. But you don’t know how long the next freeze will be.',
    options: [
      option('nora', 'Only Nora', [bookings(1), bookedBy('A')]).because(
        'A still has the lock when it wakes up. B gets it afterwards, and sees that the table is taken.',
      ),
      option('bob', 'Only Bob', [bookings(1), bookedBy('B')])
        .because('B has to wait for the lock, and A wakes up before B gets it.')
        .rightIf('a lease lasts 3 s, and the storage checks lock numbers', world.numbered),
      option('both', 'Both of them', [bookings(2)])
        .because('For that, B must get the lock while A is frozen.')
        .rightIf('a lease lasts 3 s', world.twoInCharge),
    ],
  }),
  ask.order('in-order', 'How a table gets booked twice', world.twoInCharge, {
    question: 'A freezes, and the table gets booked twice. Put these events in an order that can happen.',
    hints: [
      'What must A believe when it books the table for Nora?',
      'B can get the lock only after A had it.',
      'A reads first. Then B gets the lock and books. A’s booking comes last.',
    ],
    reason: 'Each step was right for the server that took it. Only the order was wrong.',
    events: [
      { id: 'lock-1', text: 'A gets lock 1.', when: { type: 'delivered', to: 'A', kind: 'lock' } },
      {
        id: 'a-reads',
        text: 'A hears that the table is free.',
        when: { type: 'delivered', to: 'A', kind: 'table' },
      },
      { id: 'lock-2', text: 'B gets lock 2.', when: { type: 'delivered', to: 'B', kind: 'lock' } },
      {
        id: 'bob',
        text: 'The storage books the table for Bob.',
        when: { type: 'persisted', key: 'bookings' },
      },
      {
        id: 'nora',
        text: 'The storage books the table for Nora.',
        when: { type: 'persisted', key: 'bookings', nth: 2 },
      },
    ],
  }),
  ask.adversary('careful-servers', 'Servers that check their clocks', world.careful, {
    question:
      'No server freezes, and each one looks at its clock before it books. The storage checks nothing. You are the network. Get the table booked twice.',
    hints: [
      'A checks its lease, and then sends the booking. What can still go wrong?',
      'A’s booking must arrive after B has read that the table is free.',
      'Pause while A’s booking is on its way. Press it, choose Hold, and release it after B has booked.',
    ],
    reason:
      'The check was right when A made it, and wrong when the booking arrived. Only the storage can check at that moment.',
    goal: [bookings(2)],
    solution: world.bookingLate,
    decoys: [world.bookingSoon, world.carefulFrozen],
  }),
];
