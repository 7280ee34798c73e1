import { answer, ask, claim, exhibit, numbers, option, possibility } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.always('two-crashes-and-a-loss', 'every order has a parcel', {
    text: 'With an outbox, every order gets a parcel, even after two crashes and a lost message.',
    params: { notification: 'outbox', deduplicates: true },
    bounds: { maxLost: 1, maxCrashes: 2 },
  }),
  claim.run('one-missing', variants.savesFirst, {
    text: 'The shop crashes after it has saved an order. It has four orders in the end, and the warehouse sends three parcels.',
    checks: numbers({ paid: 4, parcels: 3 }),
  }),
];

const expectTotals = (paid: number, parcels: number) => numbers({ paid, parcels });

export const quiz = [
  ask.predict('after-restart', 'A crash after saving an order', variants.savesFirst, {
    pauseBefore: { type: 'delivered', kind: 'order', nth: 2 },
    situation:
      'A shop without an outbox saves Ben’s order for a lamp, crashes before it tells the warehouse, and restarts.',
    question: 'What does Ben have in the end?',
    section: 'A failure can come between two writes',
    hints: [
      'What is on the server’s disk after the crash?',
      'His order is. But who knows that the warehouse must still be told?',
      'Only the program knew it, and the program has started again from the beginning.',
    ],
    reason: 'The order survives the crash. The plan to tell the warehouse doesn’t: it was only in memory.',
    options: [
      option('both', 'Order and lamp', expectTotals(4, 4))
        .because('The restarted server doesn’t continue where it stopped. It waits for the next request.')
        .rightIf('the shop saves the message together with the order', variants.outbox),
      option('neither', 'No order, no lamp', expectTotals(3, 3))
        .because('The order was saved before the crash, and a crash doesn’t undo that.')
        .rightIf('the shop crashes before it saves the order', variants.crashBeforeSaving, [
          'down',
          'script',
        ]),
      option('order', 'Only the order', expectTotals(4, 3)).because(
        'His order is in the database, and the warehouse never hears of it.',
      ),
      option('twice', 'Order, two lamps', expectTotals(4, 5))
        .because(
          'A restart repeats nothing by itself. The shop has no record of a message that it still has to send.',
        )
        .rightIf(
          'the shop saves the message too, and the warehouse’s answer gets lost',
          variants.outboxWithBensAnswerLost,
          ['notification', 'script'],
        ),
    ],
  }),
  ask.predict('lost-ship', 'A lost message to the warehouse', variants.messageLost, {
    situation:
      'The shop’s outbox repeats messages until confirmed. The warehouse doesn’t recognise repeats. The first message for Ann’s order gets lost, and nothing else fails.',
    question: 'How many parcels does Ann get?',
    pauseBefore: { type: 'dropped' },
    section: 'Save the message with the data',
    isScale: true,
    hints: ['Does the shop keep the message? Count the copies that reach the warehouse.'],
    reason: 'An outbox also helps without a crash: it keeps a message until the receiver has confirmed it.',
    options: [
      option('none', 'None', expectTotals(4, 3))
        .because(
          'The message stays in the outbox until the warehouse confirms it. That row makes the shop send it again.',
        )
        .rightIf('the shop has no outbox', variants.messageLostNoOutbox),
      option('one', 'One', expectTotals(4, 4)).because(
        'The outbox sent Ann’s message twice, and only the second copy arrived. The other three parcels are for other customers.',
      ),
      option('two', 'Two', expectTotals(4, 5))
        .because(
          'The row in the outbox made the shop send a second copy, but the warehouse never saw the first.',
        )
        .rightIf('the warehouse’s answer is lost instead', variants.answerLostOutbox),
    ],
    twin: {
      difference: 'two confirmations get lost as well',
      variant: variants.messageAndAnswersLost,
      changes: ['script', 'workload'],
      situation:
        'The shop’s outbox repeats messages until confirmed. The warehouse doesn’t recognise repeats. Ann’s first message gets lost, and so do the first two confirmations.',
      question: 'How many parcels does she get?',
      isScale: true,
      options: [
        option('none', 'None', expectTotals(1, 0)),
        option('one', 'One', expectTotals(1, 1)),
        option('three', 'Three', expectTotals(1, 3)),
        option('four', 'Four', expectTotals(1, 4)),
      ],
      key: 'three',
      because:
        'The shop sends four copies before it hears a confirmation. The first never arrives, and each of the others ships a parcel.',
    },
  }),
  ask.transfer('refund-email', 'A refund without its email', {
    situation:
      'A few customers get their refund, but never the email about it. The logs show no error, and it happens mostly during deploys.',
    question: 'Which change makes sure that every refund gets its email?',
    exhibit: exhibit.code('refund.ts', [
      'await db.transaction((tx) =>',
      '  tx.saveRefund(order));',
      'await mailQueue.publish(order.id);',
    ]),
    section: 'Save the message with the data',
    hints: ['A deploy stops the process between two lines. What on the disk says that an email is due?'],
    reason:
      'Only what is saved with the data survives a crash. So save the message there, and send it until it is confirmed.',
    options: [
      answer('row', 'Save the email as a row in the transaction, and send it from there.').right(
        'The refund and its email are saved together. After a restart, a relay finds the row and sends it.',
      ),
      answer('retry', 'Retry `publish` with backoff, until the queue confirms it.').wrong(
        'The retry loop is in memory. A process that stops before or during the loop forgets the email.',
      ),
      answer('second-row', 'Save the email as a row after the transaction, and send it from there.').wrong(
        'These are still two writes. The process can stop after the refund is saved, and before the row is.',
      ),
      answer('durable', 'Make the queue store each message on three servers.').wrong(
        'The queue hasn’t lost these messages. The process stopped before it published them.',
      ),
    ],
  }),
  ask.transfer('relay-order', 'Reviewing an outbox relay', {
    situation:
      'Each database call commits at once. `publish` returns when the broker has stored the message. Receivers ignore repeats.',
    question: 'Which change makes sure that no message is lost if the relay crashes?',
    exhibit: exhibit.code('relay.ts', [
      'for (const row of await outbox.unsent()) {',
      '  await outbox.markSent(row.id);',
      '  await broker.publish(row.message);',
      '}',
    ]),
    section: 'Save the message with the data',
    hints: ['Suppose the relay crashes between lines 2 and 3. What does it find after the restart?'],
    reason:
      'Mark a message as sent only after it is confirmed. A crash then repeats the message instead of losing it.',
    options: [
      answer('swap', 'Publish first, then mark the row.').right(
        'A crash between the two leaves the row unsent, so the relay publishes it again. The receivers ignore the repeat.',
      ),
      answer('catch', 'Unmark the row in a `catch` block.').wrong(
        'A `catch` block handles an error from the broker, but it doesn’t run in a process that has crashed.',
      ),
      answer('retry', 'Retry `publish` until it succeeds.').wrong(
        'The retry loop is in memory, and ends with the crash. The row is already marked.',
      ),
      answer('parallel', 'Start both calls at the same time.').wrong(
        'With both calls at once, the mark can still commit while the message never leaves.',
      ),
    ],
  }),
  ask.breakingPoint('losses-in-a-row', 'Several lost messages', variants.withAnnsLosses, {
    situation:
      'An outbox sends Ann’s order #1 every 0.5 s until it is confirmed. Ben’s #2 leaves 1.2 s after her first try, and arrives. The warehouse keeps only its highest number, and treats lower ones as repeats.',
    question: 'How many of Ann’s tries must get lost for her to get no lamp?',
    scene: 'two-parcels',
    section: 'Retries change the order of messages',
    hints: ['How many of Ann’s tries leave before Ben’s message?'],
    reason:
      'Ann’s tries at 0, 0.5 and 1 s come before Ben’s #2. If all three are lost, the warehouse confirms the fourth, and ships nothing.',
    label: 'Ann’s tries that get lost',
    unit: '',
    from: 0,
    to: 8,
    step: 1,
    key: 3,
    mistakes: { 'thinks that one loss is enough': 1, 'thinks that the outbox must give up': 8 },
    safe: {
      text: 'Both get a lamp',
      checks: expectTotals(2, 2),
      because: 'Then one of Ann’s tries still arrives before Ben’s #2, so her number is the highest so far.',
    },
    broken: {
      text: 'Ann’s order is ignored',
      checks: numbers({ paid: 2, parcels: 1, skipped: 1 }),
      because:
        'Fewer are enough. The outbox keeps trying, but after Ben’s #2, every try looks like a repeat.',
    },
  }),
  ask.possibilities('publish-before-commit', 'Publishing inside a transaction', {
    question: 'The broker delivers messages at once, and isn’t part of the database transaction.',
    exhibit: exhibit.proposal('Proposal: no outbox needed', [
      'The sign-up handler opens a transaction, inserts the user, and publishes a “user created” event. It commits only after the broker has confirmed the event.',
      'If publishing fails or times out, the handler rolls back.',
    ]),
    section: 'Save the message with the data',
    hints: ['What can a rollback take back, and what can’t it?'],
    reason:
      'A transaction covers only its own database. To tie a message to it, save the message in that database.',
    items: [
      possibility('missing', 'Can a user be saved without an event?').no(
        'The handler commits only after the broker’s confirmation, so every saved user has an event.',
      ),
      possibility('ghost', 'Can an event name a user who is never saved?').yes(
        'The handler can crash after publishing, or the commit can fail. The event has already left.',
      ),
      possibility('early', 'If nothing fails, can a receiver get the event and not find the user?').yes(
        'The event can arrive before the commit, when other connections can’t see the user yet.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('cancel-plan', 'Cancelling a subscription', {
  situation:
    'A relay sends every row of the outbox until it is confirmed. The plan is cancelled, but this process crashes before it finishes, and isn’t called again.',
  question: 'Which messages can be lost for ever?',
  exhibit: exhibit.code('cancel-plan.ts', [
    'await db.transaction(async (tx) => {',
    '  await tx.plans.cancel(id);',
    "  await tx.outbox.add('billing', id);",
    '});',
    "await db.outbox.add('access', id);",
    "await retry(() => broker.publish('survey', id));",
  ]),
  section: 'Save the message with the data',
  hints: ['Suppose that the crash comes just after line 4. What is on the disk?'],
  reason: 'A message is safe from a crash only if it is saved in the same transaction as its data.',
  options: [
    answer('none', 'None of the three').wrong('A retry loop lives in memory, and ends with the process.'),
    answer('survey', 'Only `survey`').wrong(
      'An outbox protects a row once it is saved. Check when each row is saved.',
    ),
    answer('both', '`access` and `survey`').right(
      'Both come after the commit, so a crash can come first. Only `billing` is saved with the cancellation.',
    ),
    answer('all', 'Any of the three').wrong(
      'The plan is cancelled, so everything in its transaction is on the disk, where the relay finds it.',
    ),
  ],
});
