import { ask, claim, compare, decoy, event, numbers, option, row, run, step, tell } from '#/course/author';
import * as world from './scenario';

/** The run of the story: A freezes, B takes over, and A goes on as if nothing had happened. */
export const story = tell(world.twoInCharge, [
  step('A sees a free table', { type: 'delivered', to: 'A', kind: 'table' }).says(
    'Server A has lock 1 for 3 s. The storage says that the table is free, so A starts to book it for Nora.',
  ),
  step('A freezes', { type: 'paused', node: 'A' }).says(
    'A stops in the middle of its work. It doesn’t know that it has stopped.',
  ),
  step('B takes over', { type: 'delivered', to: 'B', kind: 'lock' }).says(
    'A’s lease is over, so the lock service gives lock 2 to server B.',
  ),
  step('B books for Bob', { type: 'persisted', key: 'bookings' }).says(
    'The table is still free, and B has the lock. Everything is as it should be.',
  ),
  step('A books for Nora', { type: 'persisted', key: 'bookings', nth: 2 }).says(
    'A wakes up. For A, no time has passed: it has the lock, and the table is free. So it books the table for Nora.',
  ),
]);

export const twins = {
  numbers: compare('No checks', world.twoInCharge, 'Lock numbers', world.numbered).differs(
    'in the second run, the storage refuses old lock numbers',
  ),
};

export const claims = [
  claim.matrix('numbers-on-everything', {
    text: 'The table is never booked twice if the storage checks all lock numbers, or the table itself.',
    properties: ['the table is booked at most once', 'somebody gets the table'],
    rows: [
      row('nothing', { knobs: { checks: 'nothing' } }).holds([false, true]),
      row('numbers of writes', { knobs: { checks: 'numbers of writes' } }).holds([false, true]),
      row('all numbers', { knobs: { checks: 'all numbers' } }).holds([true, true]),
      row('the table', { knobs: { checks: 'free table' } }).holds([true, true]),
    ],
    haveAll: ['all numbers', 'the table'],
  }),
  claim.run('nobody-notices', world.twoInCharge, {
    text: 'The table is booked twice, and both servers report success.',
    checks: [run.counts('bookings', 2), run.ends('nora-books', 'ok'), run.ends('bob-books', 'ok')],
  }),
  claim.run('a-look-can-help', world.looks, {
    text: 'If A looks at its clock before it books, it sees in this run that its lease is over.',
    checks: [run.counts('bookings', 1), run.ends('bob-books', 'ok')],
  }),
  claim.run('a-look-is-not-enough', world.bookingLate, {
    text: 'Both servers check their lease, A’s booking arrives late, and the table is booked twice.',
    checks: numbers({ bookings: 2 }),
  }),
];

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
    option('twice', 'A books the same table for Nora.', bookings(2)).because(
      'For A, no time has passed. It believes that it has the lock and that the table is free.',
    ),
  ],
});

export const quiz = [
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
      option('both', 'Both of them', bookings(2))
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
      event('lock-1', { type: 'delivered', to: 'A', kind: 'lock' }).says('A gets lock 1.'),
      event('a-reads', { type: 'delivered', to: 'A', kind: 'table' }).says('A hears that the table is free.'),
      event('lock-2', { type: 'delivered', to: 'B', kind: 'lock' }).says('B gets lock 2.'),
      event('bob', { type: 'persisted', key: 'bookings' }).says('The storage books the table for Bob.'),
      event('nora', { type: 'persisted', key: 'bookings', nth: 2 }).says(
        'The storage books the table for Nora.',
      ),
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

/** A storage that looks only at the numbers of writes: A must wake up between B's read and B's booking. */
export const challenge = ask.challenge('between-read-and-write', 'Book the table twice anyway', {
  goal: 'This storage does check lock numbers, but only on writes. With a freeze of 5 s, it refuses A’s booking. Change how long A freezes, so that the table gets booked twice.',
  hints: [
    'The storage refuses A as soon as B has written something.',
    'So A’s booking must arrive after B has read, and before B books.',
    'B gets the lock when A’s lease is over. Let A wake up just then.',
  ],
  start: world.refusedLate,
  must: {
    'the table is booked twice': run.counts('bookings', 2),
    'the storage checks lock numbers': run.has({ type: 'persisted', key: 'highest lock number' }),
  },
  solution: [world.between],
  decoys: [
    decoy(world.inTime).because(
      'A wakes up while it still has the lock. B then sees that the table is taken.',
    ),
    decoy(world.numbered).because('This storage checks the numbers of reads as well, so it refuses A.'),
    decoy(world.twoInCharge).because('The table is booked twice, but the storage doesn’t check anything.'),
  ],
});
