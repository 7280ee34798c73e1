/** The prepared dares that hold. Their stories are made up, and each names its model in `engine/cards/cases`. */

import { inTheEnd, unless, when } from '../../author/briefs';
import { BEGIN, COMMIT } from '../briefs/arrangement';
import { acknowledge, card, confirm, defineDare, refuse } from './define-dare';

const BID = 'the top bid';

/** After `late-webhook.fix`. */
export const auction = defineDare({
  id: 'book-auction',
  briefId: 'two-statuses',
  title: 'The book auction',
  situation:
    'The top bid for a book is $10. Ann bids $20, and Bob bids $30. Their requests can arrive in any order, or very late. A bidder who gets no confirmation may send the same bid again.',
  system: {
    parts: { Auction: 'service', Database: 'database' },
    items: { [BID]: { in: 'Database', start: 10 } },
    users: [
      { name: 'Ann', asks: 'bid', value: 20, retries: 'same key' },
      { name: 'Bob', asks: 'bid', value: 30, retries: 'same key' },
    ],
  },
  looks: { [BID]: { glyph: 'book', values: { 10: '$10', 20: 'Ann: $20', 30: 'Bob: $30' } } },
  flows: [
    {
      name: 'bid',
      service: 'Auction',
      trigger: 'When a bid arrives',
      cards: [
        card(
          'Read the top bid. If it is this bid, confirm and stop',
          'SELECT bid FROM lots WHERE id = :lot;',
          { read: BID },
          when(BID, { request: true }, { reply: 'ok', stop: true }),
        ),
        card(
          'Update the top bid where it is lower than this bid',
          'UPDATE lots SET bid = :bid, bidder = :user\nWHERE id = :lot AND bid < :bid;',
          { write: BID, value: { request: true }, only: 'higher' },
        ),
        confirm('Confirm that the bid has arrived'),
      ],
    },
  ],
  promises: {
    'Bob’s confirmed $30 loses': {
      never: [
        { told: 'ok', user: 'Bob' },
        { item: BID, isNot: 30 },
      ],
    },
    'Confirmed, but still at $10': { never: [{ told: 'ok' }, { item: BID, is: 10 }] },
  },
  hint: 'Let both bidders read $10, and let Ann’s update arrive last.',
  reasons: [
    {
      text: 'The first card filters out every repeated bid',
      rebuttal: 'Once Bob leads, Ann’s repeated bid passes the first card.',
    },
    { text: 'The update compares and writes in one step' },
    {
      text: 'The read makes the other bidder wait',
      rebuttal: 'A plain read locks nothing. Both bidders can read $10.',
    },
  ],
  explanation:
    'This is a conditional write. The top bid can only rise, so late and repeated bids do no harm. The first card only saves work.',
});

const OWNER = 'the seat’s owner';
const PASSENGERS = ['Ivy', 'Dan'];

/** After `oversell.fix`, with a retry that finds its own sale. */
export const windowSeat = defineDare({
  id: 'window-seat',
  briefId: 'stop-the-zombie',
  title: 'The window seat',
  situation:
    'Ivy and Dan both pick seat 7A, which has no owner yet. The airline uses no transaction, and never checks whether its insert added a row or did nothing. After an error or silence, a passenger may try again.',
  system: {
    parts: { Airline: 'service', Database: 'database' },
    items: { [OWNER]: { in: 'Database' } },
    users: PASSENGERS.map((name) => ({ name, asks: 'pick 7A', value: name, retries: 'same key' })),
  },
  looks: { [OWNER]: { glyph: 'seat' } },
  flows: [
    {
      name: 'pick 7A',
      service: 'Airline',
      trigger: 'When a passenger picks 7A',
      cards: [
        card(
          'Insert the passenger as owner, unless the seat has one',
          "INSERT INTO owners VALUES ('7A', :user)\nON CONFLICT (seat) DO NOTHING;",
          { write: OWNER, value: { request: true }, only: 'absent' },
        ),
        card(
          'Read the owner. Unless it is this passenger, refuse',
          "SELECT owner FROM owners WHERE seat = '7A';",
          { read: OWNER },
          unless(OWNER, { request: true }, refuse),
        ),
        confirm('Confirm the seat'),
      ],
    },
  ],
  promises: {
    'Confirmed, but not the owner': PASSENGERS.map((user) => ({
      never: [
        { told: 'ok', user },
        { item: OWNER, isNot: user },
      ],
    })),
    'The seat’s owner is refused': PASSENGERS.map((user) => ({
      never: [
        { told: 'refused', user },
        { item: OWNER, is: user },
      ],
    })),
  },
  hint: 'Can the owner change between the read and the answer?',
  reasons: [
    { text: 'Once the seat has an owner, no card changes it' },
    {
      text: 'Reading a write back always reveals a race',
      rebuttal: 'With a plain write, Ivy could read her name back just before Dan overwrites it.',
    },
    {
      text: 'The insert locks the seat until the answer is sent',
      rebuttal: 'Without a transaction, a lock ends with its own statement.',
    },
  ],
  explanation:
    'A unique constraint lets only the first insert through, so the owner that you read stays true. Asking “is it mine?” also gives the winner’s retry the right answer.',
});

const ORIGINAL = 'the original';
const COPY = 'the copy';
const contractLook = { glyph: 'document', values: { 1: 'contract' } } as const;

/** After `move-job.fix`, with retries that finish the move. */
export const contract = defineDare({
  id: 'signed-contract',
  briefId: 'bake-each-order-once',
  title: 'The signed contract',
  situation:
    'Kim and Cem both move the same contract from the inbox to the archive. These are two databases, and no transaction covers both. The contract never changes. Both people retry until the move is confirmed.',
  system: {
    parts: { Office: 'service', Inbox: 'database', Archive: 'database' },
    items: { [ORIGINAL]: { in: 'Inbox', start: 1 }, [COPY]: { in: 'Archive' } },
    users: ['Kim', 'Cem'].map((name) => ({ name, asks: 'move', retries: 'same key', insists: true })),
  },
  looks: { [ORIGINAL]: contractLook, [COPY]: contractLook },
  flows: [
    {
      name: 'move',
      service: 'Office',
      trigger: 'When a person presses Move',
      cards: [
        card(
          'Read the original. If it is gone, confirm and stop',
          'contract = inbox.get(name)',
          { read: ORIGINAL },
          when(ORIGINAL, 'missing', { reply: 'ok', stop: true }),
        ),
        card('Save a copy under the same name', 'archive.put(name, contract)', {
          write: COPY,
          value: { read: ORIGINAL },
        }),
        card('Delete the original', 'inbox.delete(name)', { delete: ORIGINAL }),
        confirm('Confirm the move'),
      ],
    },
  ],
  promises: {
    'The contract is in neither place': { never: [ORIGINAL, COPY].map((item) => ({ item, is: 'missing' })) },
    'It stays in the inbox for ever': inTheEnd([], { item: ORIGINAL, is: 'missing' }),
    'Confirmed, but not archived': { never: [{ told: 'ok' }, { item: COPY, is: 'missing' }] },
  },
  hint: 'Crash in each gap. Where is the contract then, and what does a retry do?',
  reasons: [
    {
      text: 'The first card lets only one person through',
      rebuttal: 'Kim and Cem can both read the original before either deletes it.',
    },
    {
      text: 'Retries would finish these steps in any order',
      rebuttal: 'If the delete came first, a crash after it would leave a retry nothing to copy.',
    },
    { text: 'It copies first, and each step is safe to repeat' },
  ],
  explanation:
    'The original goes only after the copy is saved, so a failure leaves at worst two contracts. Each step is idempotent, so a retry finishes the move.',
});

const GIFT = 'the gift card';
const BALANCE = 'the balance';

/** After `oversell.fix`, where a delete takes the lock. */
export const giftCard = defineDare({
  id: 'gift-card',
  briefId: 'charge-once',
  title: 'The gift card',
  situation:
    'Alice and Bob share an account, and both redeem the same $50 gift card. Either may retry. The shop uses PostgreSQL with its default settings, where a transaction saves nothing unless it commits.',
  system: {
    parts: { Shop: 'service', Database: 'database' },
    items: { [GIFT]: { in: 'Database', start: 1 }, [BALANCE]: { in: 'Database', start: 0 } },
    users: ['Alice', 'Bob'].map((name) => ({ name, asks: 'redeem', retries: 'same key' })),
  },
  looks: {
    [GIFT]: { glyph: 'card', values: { 1: 'gift card' } },
    [BALANCE]: { glyph: 'coin', values: { 0: '$0', 1: '$50', 2: '$100' } },
  },
  flows: [
    {
      name: 'redeem',
      service: 'Shop',
      trigger: 'When a person presses Redeem',
      cards: [
        BEGIN,
        card('Add $50 to the balance', 'UPDATE accounts SET balance = balance + 50\nWHERE id = :account;', {
          change: BALANCE,
          by: 1,
        }),
        card(
          'Delete the gift card. If it was gone, say “redeemed” and stop',
          'DELETE FROM gift_cards WHERE code = :code;\n-- If no row changed: reply "ok", and never commit.',
          { delete: GIFT },
          when('last', 'refused', { reply: 'ok', stop: true }),
        ),
        COMMIT,
        confirm('Say “redeemed”'),
      ],
    },
  ],
  promises: {
    'The card pays out twice': { never: [{ item: BALANCE, is: 2 }] },
    'The card is gone, with no money': {
      never: [
        { item: GIFT, is: 'missing' },
        { item: BALANCE, is: 0 },
      ],
    },
    '“Redeemed”, but no money': { never: [{ told: 'ok' }, { item: BALANCE, is: 0 }] },
  },
  hint: 'Let Alice finish. Then follow Bob’s $50, step by step.',
  reasons: [
    {
      text: 'The database ignores an update that it has seen before',
      rebuttal: 'The second update does run. Inside its transaction, the balance is $100.',
    },
    { text: 'The $50 commits only with the delete that worked' },
    {
      text: 'The lock on the balance is enough by itself',
      rebuttal: 'That lock only makes the second person wait. Afterwards, the second $50 is added too.',
    },
  ],
  explanation:
    'Only one transaction can delete the card and commit. Any other stops before its commit, which rolls its $50 back. This is atomicity, and it needs both rows in one database.',
});

const MARK = 'the paid mark';

/** After `long-job.fix`. */
export const wages = defineDare({
  id: 'fridays-wages',
  briefId: 'print-one-book',
  title: 'Friday’s wages',
  situation:
    'Sam approves Leo’s payslip, and may retry. A queue offers the job until it is acknowledged, so a slow worker and its replacement can run at once. The bank makes one transfer for each reference.',
  system: {
    parts: { Payroll: 'service', Worker: 'service', Queue: 'queue', Database: 'database', Bank: 'outside' },
    items: { [MARK]: { in: 'Database' } },
    users: [{ name: 'Sam', asks: 'approve', retries: 'new key' }],
  },
  looks: { [MARK]: { glyph: 'receipt', values: { 1: 'paid' } }, pay: { glyph: 'banknote' } },
  flows: [
    {
      name: 'approve',
      service: 'Payroll',
      trigger: 'When Sam approves, or retries',
      cards: [card('Queue a job', 'queue.publish({ payslip })', { publish: 'Queue' }), confirm('Confirm it')],
    },
    {
      name: 'work',
      service: 'Worker',
      on: 'Queue',
      trigger: 'When a job arrives',
      cards: [
        card(
          'If it is marked as paid, acknowledge and stop',
          'SELECT paid FROM payslips WHERE id = :payslip;',
          { read: MARK },
          when(MARK, 'present', { ack: true, stop: true }),
        ),
        card('Pay, with the payslip’s number as reference', 'bank.pay(wages, { key: payslip })', {
          call: 'pay',
          at: 'Bank',
          key: 'user',
        }),
        card('Mark the payslip as paid', 'UPDATE payslips SET paid = true\nWHERE id = :payslip;', {
          write: MARK,
        }),
        acknowledge,
      ],
    },
  ],
  promises: {
    'Leo is paid twice': { effect: 'pay', atMost: 1 },
    'Confirmed, but never paid': inTheEnd([{ told: 'ok' }], { effect: 'pay' }),
    'Paid, but never marked': inTheEnd([{ effect: 'pay' }], { item: MARK, is: 'present' }),
  },
  hint: 'Crash between the payment and the mark. What does the next worker send to the bank?',
  reasons: [
    {
      text: 'The mark keeps a second worker from calling the bank',
      rebuttal: 'A second worker can look before the mark is saved, and then it calls the bank too.',
    },
    {
      text: 'A crash before the mark undoes the payment',
      rebuttal: 'A crash undoes nothing at the bank. The money has moved.',
    },
    { text: 'The job repeats until done, with the same reference' },
  ],
  explanation:
    'Acknowledging last gives at-least-once delivery, and the payslip’s number is an idempotency key. In production, check how long the bank remembers a key.',
});

const REVIEW = 'the review';

/** After `logout-undone.fix`, with the lock of `oversell.fix`. */
export const restaurantReview = defineDare({
  id: 'restaurant-review',
  briefId: 'last-pizza',
  title: 'The restaurant review',
  situation:
    'Dan edits his review just as Cleo, a moderator, removes it. Either may retry. The review is a row in PostgreSQL, with its default settings. Only the edit asks for a lock, which lasts until its transaction ends.',
  system: {
    parts: { Site: 'service', Database: 'database' },
    items: { [REVIEW]: { in: 'Database', start: 'old text' } },
    users: [
      { name: 'Dan', asks: 'edit', retries: 'same key' },
      { name: 'Cleo', asks: 'remove', retries: 'same key' },
    ],
  },
  looks: { [REVIEW]: { glyph: 'star' } },
  flows: [
    {
      name: 'edit',
      service: 'Site',
      trigger: 'When Dan saves his edit',
      cards: [
        BEGIN,
        card(
          'Read and lock the review. If it is gone, refuse',
          'SELECT 1 FROM reviews WHERE id = :id\nFOR UPDATE;',
          { read: REVIEW, lock: true },
          when(REVIEW, 'missing', refuse),
        ),
        card(
          'Insert or replace the review',
          'INSERT INTO reviews VALUES (:id, :text)\nON CONFLICT (id) DO UPDATE SET text = :text;',
          { write: REVIEW, value: 'new text' },
        ),
        COMMIT,
        confirm('Confirm the edit'),
      ],
    },
    {
      name: 'remove',
      service: 'Site',
      trigger: 'When Cleo removes it',
      cards: [
        card('Delete the review', 'DELETE FROM reviews WHERE id = :id;', { delete: REVIEW }),
        confirm('Confirm the removal'),
      ],
    },
  ],
  promises: {
    'The removed review comes back': {
      never: [
        { told: 'ok', user: 'Cleo' },
        { item: REVIEW, is: 'present' },
      ],
    },
    'Edited, but the old text stays': {
      never: [
        { told: 'ok', user: 'Dan' },
        { item: REVIEW, is: 'old text' },
      ],
    },
  },
  hint: 'Try Cleo’s delete in each gap between the edit’s cards.',
  reasons: [
    { text: 'A delete waits for the row’s lock without asking' },
    {
      text: 'A transaction keeps others out, even with no lock',
      rebuttal: 'After a plain read, the delete could get in, and the edit would insert the review again.',
    },
    {
      text: 'A commit fails if a row that it read has changed',
      rebuttal: 'At PostgreSQL’s default level, Read Committed, a commit doesn’t check what you have read.',
    },
  ],
  explanation:
    'Every write takes the row’s lock. So the delete comes either before the check, and the edit is refused, or after the edit has ended. It can’t come in between.',
});
