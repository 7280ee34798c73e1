import { answer, ask, claim, defineStory, exhibit, ms, numbers, option, step } from '#/course/author';
import * as variants from './scenario';

export const story = defineStory(variants.overlapping, [
  step('Both read 0', { type: 'sent', kind: 'rows', to: 'ben' }, { afterUs: 20 * ms }).caption(
    'Ann has read 0, so she writes 1. She hasn’t committed yet, so Ben gets the same 0.',
  ),
  step(
    'Ben waits for Ann’s lock',
    { type: 'delivered', kind: 'update', from: 'ben' },
    { afterUs: 15 * ms, asks: 'How will the two transactions end?' },
  ).caption('Ann’s write has locked the row, so Ben’s write must wait until she commits.'),
  step('Ann commits', { type: 'persisted', key: 'commits' }, { afterUs: 25 * ms }).caption(
    'The counter is 1, and the lock passes to Ben. His write runs now, but it still says “set to 1”.',
  ),
  step('Two pizzas, one counted', { type: 'completed', nth: 2 }, { answers: true }).caption(
    'Ben’s 1 has overwritten Ann’s 1, and neither got an error. The lock ordered the writes, but not the reads.',
  ),
]);

export const tasks = [
  {},
  { knobs: { level: 'repeatable read' }, numbers: { aborts: [1, 9] } },
  { commands: [{ verb: 'crash', nodes: ['ann'] }], numbers: { waits: [1, 9], sold: [1, 1] } },
  { knobs: { job: 'sign off', level: 'repeatable read' }, numbers: { signOffs: [2, 2] } },
];

export const claims = [
  claim.run('one-lost', variants.overlapping, {
    text: 'Two overlapping transactions both commit a sale, and the counter goes from 0 to 1.',
    checks: numbers({ sold: 2, counter: 1, aborts: 0 }),
  }),
  claim.run('none-lost', variants.serializable, {
    text: 'At Serializable, the database aborts one transaction, and its retry brings the counter to 2.',
    checks: numbers({ sold: 2, counter: 2, aborts: 1 }),
  }),
];

export const prediction = ask.predict('bet', 'Two transactions, one counter', variants.overlapping, {
  question:
    'Ann and Ben both read 0, and both write 1, each in a transaction at Read Committed. Ben’s write waits for Ann’s lock. How do the transactions end?',
  section: 'A transaction doesn’t prevent a race',
  hints: [
    'What does Ben’s UPDATE say?',
    'It says “set to 1”. Does the database know where that 1 came from?',
    'When the lock is free, the UPDATE runs as it was written.',
  ],
  reason: 'The lock delays Ben’s write, but it doesn’t repeat his read.',
  options: [
    option('two', 'Counter: 2', numbers({ sold: 2, counter: 2 }))
      .because(
        'The counter can’t reach 2: Ben computed his 1 before he waited, and waiting doesn’t change it.',
        'transactions-prevent-races',
      )
      .rightIf('the UPDATE itself adds 1', variants.atomic),
    option('error', 'Ben gets an error', numbers({ sold: 1, aborts: 1 }))
      .because(
        'Ben gets no error, because Read Committed doesn’t check whether his read is still true.',
        'transactions-prevent-races',
      )
      .rightIf('the level is Repeatable Read, and Ben doesn’t retry', variants.abortsWithoutRetry),
    option('one', 'Counter: 1', numbers({ sold: 2, counter: 1 })).because(
      'Ben’s write replaces Ann’s, and both are told that all went well.',
    ),
  ],
});

export const quiz = [
  ask.predict('versions', 'Cooks with a version column', variants.versionedCooks, {
    question:
      'Each cook’s row has a version column, which every UPDATE checks. Ann and Ben both count two cooks on duty, and then each signs off. How many cooks stay?',
    section: 'Two rows can break one rule',
    hints: ['Which row does Ann’s UPDATE check?', 'Has Ben changed that row?'],
    reason: 'A version column guards the row that you write, and not the other rows that you have read.',
    options: [
      option('one', 'One: the second UPDATE matches no row.', numbers({ onDuty: 1 }))
        .because('Each UPDATE checks its own row, and the other cook hasn’t touched that row.')
        .rightIf('both lock all the rows that they count instead', variants.lockedCooks),
      option('none', 'None: each UPDATE matches its own row.', numbers({ onDuty: 0 })).because(
        'Both versions are unchanged, so both transactions commit.',
      ),
    ],
  }),
  ask.transfer('gift-card', 'Spending a gift card', {
    question:
      'This runs on PostgreSQL at Read Committed. Customers spend one gift card twice by sending two requests at once. Which changes stop that, each on its own?',
    exhibit: exhibit.code('spend.ts', [
      'await db.transaction(async (tx) => {',
      '  const { balance } = await tx.selectCard(id);',
      "  if (balance < price) throw new Error('No funds');",
      '  await tx.setBalance(id, balance - price);',
      '});',
    ]),
    section: 'Three fixes in your code',
    hints: ['Both requests run line 2 before either runs line 4. Which changes prevent that, or notice it?'],
    reason: 'Either lock the row before you check it, or make the check part of the write.',
    isMultiple: true,
    options: [
      answer('lock', 'Select the card `FOR UPDATE` in line 2.').right(
        'The second request waits in line 2, and then reads the reduced balance.',
      ),
      answer('atomic', 'Check and subtract in one `UPDATE`.').right(
        'With `WHERE balance >= price`, the second UPDATE waits, checks the new balance, and matches no row. Your code must then refuse the purchase.',
      ),
      answer('reread', 'Read the balance again just before line 4.').wrong(
        'A second read makes the gap shorter, but both requests can still read before either writes.',
        'transactions-prevent-races',
      ),
      answer('constraint', 'Add `CHECK (balance >= 0)` to the table.').wrong(
        'Both requests write the same balance, which isn’t negative. The constraint never notices the second purchase.',
      ),
    ],
  }),
  ask.transfer('room', 'Booking a meeting room', {
    question:
      'This runs on PostgreSQL at Repeatable Read. The room is free, and two people book it for the same hour at once. What can happen?',
    exhibit: exhibit.code('book.sql', [
      'SELECT id FROM bookings',
      'WHERE room = 7 AND hour = 14 FOR UPDATE;',
      '-- Only if that found no row:',
      'INSERT INTO bookings (room, hour) VALUES (7, 14);',
    ]),
    section: 'Lock everything that you rely on',
    hints: ['Which rows does the SELECT lock while the room is free?'],
    reason:
      'PostgreSQL can’t lock a row that doesn’t exist. Add a unique constraint, lock the room’s own row at Read Committed, or use Serializable.',
    options: [
      answer('both', 'Both commit, unless a constraint forbids it.').right(
        'Both SELECTs find nothing and lock nothing, and the INSERTs create different rows. This is write skew.',
      ),
      answer('waits', 'The second SELECT waits for the first booking.').wrong(
        'FOR UPDATE locks the rows that the SELECT returns, and it returns none.',
      ),
      answer('aborts', 'The second INSERT fails with error 40001.').wrong(
        'Repeatable Read aborts a transaction that changes a row that another has changed. These are two new rows.',
        'transactions-prevent-races',
      ),
    ],
  }),
  ask.transfer('error-40001', 'New errors at Serializable', {
    question:
      'Your team has switched PostgreSQL to Serializable, and now sees this log. What should the service do?',
    exhibit: exhibit.log('Service log', [
      'BEGIN',
      'SELECT stock FROM items WHERE id = 7     -> 5',
      'UPDATE items SET stock = 4 WHERE id = 7',
      'ERROR 40001: could not serialize access',
    ]),
    section: 'Repeatable Read gives you one snapshot',
    hints: ['Where did the 4 come from, and is that still true?'],
    reason: 'A serialization failure says that what you read may be out of date. Start again from the read.',
    options: [
      answer('all', 'Begin again, read, and compute a new value.').right(
        'The new transaction sees the other commit, and computes its write from that.',
      ),
      answer('update', 'Begin again, and send the same `UPDATE`.').wrong(
        'The 4 came from the old read. Sending the same UPDATE again loses the sale that the error protected.',
        'retry-is-safe',
      ),
      answer('commit', 'Send `COMMIT`, because only one line failed.').wrong(
        'The whole transaction is aborted, and PostgreSQL answers this COMMIT with a rollback.',
      ),
      answer('lower', 'Go back to Read Committed, which had no errors.').wrong(
        'At Read Committed, the same race overwrites the other sale without an error.',
        'no-errors-means-correct',
      ),
    ],
  }),
];
