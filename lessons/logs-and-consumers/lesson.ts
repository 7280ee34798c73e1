import { answer, ask, claim, exhibit, numbers, option, possibility } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.run('conditional-offset', variants.pausedChecked, {
    text: 'With a conditional offset update, a replaced consumer that wakes up pays no refund twice.',
    checks: numbers({ paid: 10, repeated: 0 }),
  }),
];

export const quiz = [
  ask.predict('small-batches', 'A crash with smaller batches', variants.smallBatches, {
    situation:
      'Consumer A reads ten refunds in batches of 4, and commits its offset after each batch. It crashes when it has paid 7 refunds, and B takes over.',
    question: 'What happens to the refunds?',
    pauseBefore: { type: 'crashed' },
    section: 'The work and the offset must be one write',
    hints: ['Which offset did A commit last? B starts there.'],
    reason:
      'A crash repeats or skips the work between the committed offset and the consumer’s real position: at most one batch.',
    options: [
      option('seven-twice', '7 are paid twice', numbers({ repeated: 7 }))
        .because(
          'B starts at the committed offset. Consumer A committed 4 after its first batch, so only #4 to #6 are repeated.',
        )
        .rightIf('a batch holds all ten refunds', variants.oneBatch),
      option('three-twice', '3 are paid twice', numbers({ repeated: 3 })).because(
        'Consumer A committed offset 4 after its first batch, so B repeats #4 to #6.',
      ),
      option('one-skipped', '1 is never paid', numbers({ skipped: 1 }))
        .because(
          'Fetching a batch commits nothing. B starts at the committed offset, 4, and repeats #4 to #6.',
        )
        .rightIf('A commits before each batch', variants.smallBatchesCommitFirst),
      option('three-skipped', '3 are never paid', numbers({ skipped: 3 }))
        .because('B pays everything from the committed offset on. That offset is 4, so B repeats #4 to #6.')
        .rightIf('A commits first, and a batch holds all ten refunds', variants.oneBatchCommitFirst, [
          'batch',
          'commit',
        ]),
    ],
    twin: {
      difference: 'a batch holds 3 refunds, and A crashes after paying 4',
      variant: variants.earlyCrash,
      changes: ['batch', 'script'],
      situation:
        'Consumer A reads ten refunds in batches of 3, and commits its offset after each batch. It crashes when it has paid 4 refunds, and B takes over.',
      question: 'What happens to the refunds?',
      options: [
        option('four-twice', '4 are paid twice', numbers({ repeated: 4 })),
        option('one-twice', '1 is paid twice', numbers({ repeated: 1 })),
        option('two-skipped', '2 are never paid', numbers({ skipped: 2 })),
        option('six-skipped', '6 are never paid', numbers({ skipped: 6 })),
      ],
      key: 'one-twice',
      because:
        'Consumer A committed offset 3 after its first batch, and then paid #3. B starts at offset 3, and pays #3 again.',
    },
  }),
  ask.possibilities('background-pool', 'Reviewing a faster consumer', {
    question:
      '`pool.submit` puts a job in a queue in memory, and returns at once. The process crashes at some point, and restarts.',
    exhibit: exhibit.code('consumer.ts', [
      'while (true) {',
      '  const batch = await consumer.poll();',
      '  for (const message of batch)',
      '    pool.submit(() => handle(message));',
      '  await consumer.commit();',
      '}',
    ]),
    section: 'The work and the offset must be one write',
    hints: ['When line 5 runs, how many of the jobs have finished?'],
    reason:
      'Commit an offset only when the work on every earlier message has finished, and not when it has been started.',
    items: [
      possibility('skip', 'Can a message be skipped?').yes(
        'The commit can come before the job runs, and the queue dies with the process.',
      ),
      possibility('repeat', 'Can a message be handled twice?').yes(
        'A job can finish before the commit. If the crash comes then, its message is read again.',
      ),
      possibility('deleted', 'Can line 5 have removed an unhandled message from the log?').no(
        'Neither a poll nor a commit removes anything. You could move the offset back and read it again.',
      ),
    ],
  }),
  ask.breakingPoint('large-batches', 'Larger and larger batches', variants.withBatchSize, {
    situation:
      'Nothing crashes. A consumer polls for a batch, pays each refund in 0.35 s, and then commits. The batch and the commit each travel for 0.3 s. The broker replaces a consumer 3 s after its last poll arrived.',
    question: 'What is the smallest batch that gets a refund paid twice?',
    section: 'A replaced consumer can still write',
    hints: ['What does the broker do with the commit of a consumer that it has replaced?'],
    reason:
      'Seven refunds and both messages take 3.05 s. The broker rejects that late commit, so the paid batch is handed out again.',
    label: 'Batch size',
    unit: '',
    from: 2,
    to: 10,
    step: 1,
    key: 7,
    mistakes: { 'forgets both messages': 8.6, 'forgets one message': 7.7 },
    safe: {
      text: 'Each refund is paid once',
      checks: numbers({ paid: 10, repeated: 0 }),
      because:
        'With that batch, the commit arrives within 3 s, so the next batch starts after the paid refunds.',
    },
    broken: {
      text: 'Refunds are paid again',
      checks: numbers({ repeated: { atLeast: 1 } }),
      because:
        'A smaller batch is enough. The 3 s must cover the refunds, and also the travel of the batch and the commit.',
    },
  }),
  ask.transfer('email', 'An email in a Kafka transaction', {
    situation:
      'The consumer crashes after it has sent an email, and before the transaction commits. It restarts and catches up.',
    question: 'What happens for this order?',
    exhibit: exhibit.proposal('Proposal: exactly-once emails', [
      'For each order, the consumer opens a Kafka transaction, sends the email through our mail provider, and writes an “email sent” event back to Kafka.',
      'It commits its offset in the same transaction. Readers see only committed events.',
    ]),
    section: 'The work and the offset must be one write',
    hints: ['Which of the three effects can Kafka take back?'],
    reason:
      'A transaction covers only the system that runs it. Anything else needs an idempotency key, or can happen twice.',
    options: [
      answer('two-one', 'Two emails are sent, and readers see one event.').right(
        'Kafka aborts the first event and the offset, so the order is read again. The first email has already left.',
      ),
      answer('one-one', 'One email is sent, and readers see one event.').wrong(
        'The mail provider isn’t part of Kafka’s transaction, so Kafka’s “exactly once” doesn’t cover it.',
      ),
      answer('two-two', 'Two emails are sent, and readers see two events.').wrong(
        'The first event belongs to an aborted transaction, which these readers don’t see.',
      ),
      answer('one-none', 'One email is sent, and readers never see an event.').wrong(
        'The offset wasn’t committed either, so the consumer handles the order again.',
      ),
    ],
  }),
  ask.transfer('published-twice', 'A repeat without a crash', {
    replaces: ['one-partition'],
    situation:
      'This consumer saves its offset in each payment’s transaction, and only if the offset hasn’t moved. Still, refund R-17 was paid twice.',
    question: 'Which change prevents that?',
    exhibit: exhibit.log('Consumer A’s payments', [
      'OFFSET  REFUND  RESULT',
      '40      R-17    paid',
      '41      R-18    paid',
      '42      R-17    paid',
    ]),
    section: 'Only the database can refuse the second payment',
    hints: ['Did the consumer read any offset twice?'],
    reason:
      'An offset recognises a message that was read twice. Only an ID recognises a message that was published twice.',
    options: [
      answer('unique-id', 'Make the refund’s ID unique in payments.').right(
        'The producer published R-17 twice. The copies have different offsets, but the same ID.',
      ),
      answer('commit-first', 'Commit the offset before each payment.').wrong(
        'That pays each offset at most once, but R-17 is in the log at two offsets.',
      ),
      answer('timeout', 'Wait longer before replacing a slow consumer.').wrong(
        'No consumer was replaced. Consumer A made both payments, and read each offset once.',
      ),
      answer('batch', 'Read only one message in each batch.').wrong(
        'Smaller batches repeat less after a crash. Offsets 40 and 42 would still both be paid.',
      ),
    ],
  }),
];
