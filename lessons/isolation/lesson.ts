import { answer, ask, claim, exhibit, numbers, option, possibility } from '#/course/author';
import * as variants from './scenario';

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

export const quiz = [
  ask.predict('guarded-cooks', 'Two cooks want to go home', variants.versionedCooks, {
    situation:
      'A cook goes home if the database shows two on duty. Each cook’s row has a version column, which its UPDATE checks. Ann and Ben overlap, at Read Committed.',
    question: 'What happens?',
    pauseBefore: { type: 'delivered', kind: 'select' },
    section: 'Writes to different rows can still conflict',
    hints: ['Which rows does each cook rely on, and which of them are guarded?'],
    reason: 'Guard every row that your decision relies on, and not only the row that you write.',
    options: [
      option('retries', 'A cook must start again, and stays', numbers({ onDuty: 1, aborts: 1 }))
        .because(
          'Each UPDATE checks only its own row, which is unchanged. The other cook’s row was read, but neither checked nor locked.',
        )
        .rightIf('the level is Serializable', variants.serializableCooks),
      option('waits', 'A cook waits for a lock, and stays', numbers({ onDuty: 1, aborts: 0 }))
        .because(
          'A plain read locks nothing, and each UPDATE locks only its own row. A cook waits only if both lock the same row.',
        )
        .rightIf('they count with FOR UPDATE instead', variants.lockedCooks),
      option('none', 'Both cooks go home, with no error', numbers({ onDuty: 0 })).because(
        'Each cook’s own version is unchanged, so both transactions commit.',
      ),
    ],
    twin: {
      difference: 'each cook locks their own row, at Repeatable Read',
      variant: variants.cooksLockOwnRows,
      changes: ['fix', 'level'],
      situation:
        'A cook goes home if the database shows two on duty. Each reads their own row FOR UPDATE, and the other row plainly. Ann and Ben overlap, at Repeatable Read.',
      question: 'What happens to Ben, who is second?',
      options: [
        option('retries', 'He gets error 40001, and stays', numbers({ onDuty: 1, aborts: 1 })),
        option('waits', 'He waits for Ann, and stays', numbers({ onDuty: 1, aborts: 0 })),
        option('none', 'He goes home, and so does Ann', numbers({ onDuty: 0 })),
      ],
      key: 'none',
      because:
        'They lock and write different rows, so neither waits and neither is aborted. Nothing guards the row that each only read.',
    },
  }),
  ask.possibilities('gift-card-race', 'Spending a gift card', {
    replaces: ['gift-card-fixes'],
    question:
      'This runs on PostgreSQL at Read Committed. Customers spend one gift card twice by sending two requests at once. You want to stop that with one change.',
    exhibit: exhibit.code('spend.ts', [
      'await db.transaction(async (tx) => {',
      '  const funds = await tx.getBalance(id);',
      '  if (funds < price) throw new NoFunds();',
      '  await tx.setBalance(id, funds - price);',
      '});',
    ]),
    section: 'Lock what you read, or check it inside the write',
    hints: ['Both requests run line 2 before either runs line 4. Which changes prevent that, or notice it?'],
    reason: 'Either lock the row before you check it, or make the check part of the write.',
    items: [
      possibility('constraint', 'Is it enough to add `CHECK (balance >= 0)` to the table?').no(
        'Both requests write the same balance, which isn’t negative. The constraint never notices the second purchase.',
      ),
      possibility('reread', 'Is it enough to check the balance again just before line 4?').no(
        'A second read makes the gap shorter, but both requests can still read before either writes.',
      ),
      possibility('lock', 'Is it enough to lock the card with `FOR UPDATE` in line 2?').yes(
        'The second request waits in line 2, and then reads the reduced balance.',
      ),
    ],
  }),
  ask.breakingPoint('early-read', 'Two sales, closer and closer', variants.withBensRead, {
    situation:
      'At Read Committed, each sale reads a counter, sets it one higher, and commits. The database runs Ann’s read at 180 ms. Her write locks the row 160 ms later, and she commits 160 ms after that.',
    question: 'What is the latest time at which Ben’s read leads to a lost sale?',
    section: 'By default, what you read can change before you commit',
    hints: ['Does a plain read wait for a lock? From when does it see Ann’s write?'],
    reason:
      'Until Ann commits at 500 ms, Ben reads the old value. Her lock makes his write wait, but not his read.',
    label: 'Ben’s read runs at',
    unit: 'ms',
    from: 550,
    to: 190,
    step: 20,
    key: 490,
    mistakes: { 'takes the lock for the end': 340 },
    formerlyRight: [470, 510],
    safe: {
      text: '2 sold, 2 counted',
      checks: numbers({ sold: 2, counter: 2 }),
      because: 'By then Ann has committed, so Ben reads her 1 and writes 2.',
    },
    broken: {
      text: '2 sold, 1 counted',
      checks: numbers({ sold: 2, counter: 1 }),
      because: 'A later read loses a sale too: even after Ann’s write, Ben reads 0 until she commits.',
    },
  }),
  ask.transfer('error-40001', 'New errors at Serializable', {
    situation: 'Your team has switched PostgreSQL to Serializable, and now sees this log.',
    question: 'What should the service do?',
    exhibit: exhibit.log('Service log', [
      'BEGIN',
      'SELECT stock FROM items WHERE id = 7 -> 5',
      'UPDATE items SET stock = 4 WHERE id = 7',
      'ERROR 40001: could not serialize access',
    ]),
    section: 'Can the database do it for you?',
    hints: ['Where did the 4 come from, and is that still true?'],
    reason: 'A serialization failure says that what you read may be out of date. Start again from the read.',
    options: [
      answer('all', 'Begin again, read, and compute a new value.').right(
        'The new transaction sees the other commit, and computes its write from that.',
      ),
      answer('update', 'Begin again, and send the same `UPDATE`.').wrong(
        'The 4 came from the old read. Sending the same UPDATE again loses the sale that the error protected.',
      ),
      answer('commit', 'Send `COMMIT`, because only one line failed.').wrong(
        'The whole transaction is aborted, and PostgreSQL answers this COMMIT with a rollback.',
      ),
      answer('lower', 'Go back to Read Committed, which had no errors.').wrong(
        'At Read Committed, the same race overwrites the other sale without an error.',
      ),
    ],
  }),
  ask.transfer('room', 'Booking a meeting room', {
    situation:
      'This runs on PostgreSQL at Repeatable Read, with no constraint on room and hour. The room is free, and two people book it for the same hour at once.',
    question: 'What can happen?',
    exhibit: exhibit.code('book.sql', [
      'SELECT id FROM bookings',
      'WHERE room = 7 AND hour = 14 FOR UPDATE;',
      '-- Only if that found no row:',
      'INSERT INTO bookings (room, hour)',
      'VALUES (7, 14);',
    ]),
    section: 'Writes to different rows can still conflict',
    hints: ['Which rows does the SELECT lock while the room is free?'],
    reason:
      'PostgreSQL can’t lock a row that doesn’t exist. Add a unique constraint, lock the room’s own row at Read Committed, or use Serializable.',
    options: [
      answer('both', 'Both INSERTs succeed, and both commit.').right(
        'Both SELECTs find nothing and lock nothing, and the INSERTs create different rows. This is write skew.',
      ),
      answer('waits', 'The second SELECT waits for the first booking.').wrong(
        'FOR UPDATE locks the rows that the SELECT returns, and it returns none.',
      ),
      answer('aborts', 'The second INSERT fails with error 40001.').wrong(
        'Repeatable Read aborts a transaction that changes a row that another has changed. These are two new rows.',
      ),
    ],
  }),
  ask.possibilities('lock-order', 'Locking two accounts', {
    question:
      'Two transfers run at once: from account 1 to 2, and from 2 to 1. Each locks both rows, and then updates them. In a deadlock, each waits for the other.',
    exhibit: exhibit.log('Row locks, held until the commit', [
      'FOR UPDATE  only one transaction can hold it',
      'FOR SHARE   several can hold it together',
      'UPDATE      waits for other transactions’ locks',
    ]),
    section: 'Writes to different rows can still conflict',
    hints: ['Let the transfers take turns. Can each hold a lock that the other needs next?'],
    reason: 'Take locks in a fixed order, and start with the strongest lock that you will need on each row.',
    items: [
      possibility('sender', 'Each locks the paying account first, `FOR UPDATE`. Can they deadlock?').yes(
        'Each can get its first lock, and then wait for the row that the other has locked.',
      ),
      possibility('ordered', 'Each locks account 1 first, `FOR UPDATE`. Can they deadlock?').no(
        'The second transfer waits at account 1 before it holds any lock, so the first can finish.',
      ),
      possibility('shared', 'Each locks account 1 and then 2, `FOR SHARE`. Can they deadlock?').yes(
        'Both can get both locks. Then each `UPDATE` waits for the other transfer’s shared lock.',
      ),
    ],
  }),
];
