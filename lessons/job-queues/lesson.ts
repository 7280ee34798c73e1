import { answer, ask, claim, exhibit, numbers, option, possibility, run } from '#/course/author';
import enqueueBeforeCommit from '#/protocols/job-queue/scenarios/enqueue-before-commit';
import * as variants from './scenario';

export const extraScenarios = [enqueueBeforeCommit];

export const claims = [
  claim.run('key', variants.cutOffWithKey, {
    text: 'With an idempotency key, two runs at once print one book.',
    checks: numbers({ overlaps: 1, books: 1 }),
  }),
  claim.run('crash-with-heartbeats', variants.crashDuringWork, {
    text: 'With heartbeats and a timeout of 3 s, Ann gets one book after 10 s if A crashes.',
    checks: numbers({ books: 1, waitMs: 10_100 }),
  }),
];

const printRequest = (from: string) => ({ type: 'delivered', kind: 'print', from }) as const;

export const quiz = [
  ask.predict('heartbeats-cut-off', 'When the heartbeats stop', variants.cutOff, {
    situation:
      'Workers send heartbeats, the visibility timeout is 3 s, and the printer prints every request. Worker A gets a 4 s job, loses its link to the queue, and keeps working. Worker B is idle.',
    question: 'What happens?',
    pauseBefore: { type: 'command', verb: 'cut' },
    section: 'Heartbeats let a short timeout cover a long job',
    isScale: true,
    hints: ['What does the queue receive from A? What could stop a second book?'],
    reason:
      'Heartbeats prevent a second run only while they arrive. An idempotency key doesn’t prevent it, but makes it harmless.',
    options: [
      option('one-run', 'One worker renders, one book', numbers({ deliveries: 1, books: 1 }))
        .because(
          'Worker A’s heartbeats don’t arrive, so the queue gives the job to B while A goes on. Only the printer could refuse a repeat.',
        )
        .rightIf('the link isn’t cut', variants.heartbeats),
      option('one-book', 'Both workers render, one book', numbers({ overlaps: 1, books: 1 }))
        .because(
          'Giving the job to B doesn’t stop A. Both ask for a book, and this printer can’t recognise a repeat.',
        )
        .rightIf('the printer checks an idempotency key', variants.cutOffWithKey),
      option('two-books', 'Both workers render, two books', numbers({ overlaps: 1, books: 2 })).because(
        'To the queue, A looks dead. The timeout runs out, and both A and B print the book.',
      ),
    ],
    twin: {
      difference: 'the network is fine, but A’s process is paused for 10 s',
      variant: variants.pausedWorker,
      pauseBefore: { type: 'command', verb: 'pause' },
      situation:
        'Workers send heartbeats, the visibility timeout is 3 s, and the printer prints every request. While A renders, its process is paused for 10 s, and then goes on. B is idle.',
      question: 'Whose book is printed?',
      options: [
        option('only-a', 'Only A’s, after the pause', [
          run.has(printRequest('A')),
          run.has(printRequest('B'), 0),
        ]),
        option('only-b', 'Only B’s, during the pause', [
          run.has(printRequest('B')),
          ...numbers({ books: 1 }),
        ]),
        option('both', 'First B’s, and later A’s too', [
          run.inOrder(printRequest('B'), printRequest('A')),
          ...numbers({ books: 2 }),
        ]),
      ],
      key: 'both',
      because:
        'The pause stops the heartbeats, so B gets the job and finishes it. Nothing tells A, which wakes up and prints too.',
    },
  }),
  ask.possibilities('check-then-print', 'Reviewing a duplicate check', {
    replaces: ['check-before-work'],
    question: 'A queue can deliver this job more than once. Line 1 is meant to prevent a second book.',
    exhibit: exhibit.code('print-book.ts', [
      'if (await orders.isPrinted(id)) return;',
      'const pdf = await render(id); // slow',
      'await printer.print(pdf);',
      'await orders.markPrinted(id);',
    ]),
    section: 'An idempotent job makes the second run harmless',
    hints: ['At which line is the first worker when the second one runs line 1?'],
    reason:
      'A check before the work misses a run that hasn’t finished. The printer itself must reject the repeat.',
    items: [
      possibility('overlap', 'Can it print twice if a second worker starts during line 2?').yes(
        'The order isn’t marked yet, so both workers pass the check.',
      ),
      possibility('crash', 'Can it print twice if the worker crashes just after line 3?').yes(
        'The book is printed but not marked, so the next delivery prints it again.',
      ),
      possibility('delete', 'Can it print twice if a run finishes in time, but its delete is lost?').no(
        'After a lost delete, the next worker finds the mark and returns.',
      ),
    ],
  }),
  ask.breakingPoint('long-render', 'A book with more pages', variants.withWork, {
    situation:
      'A queue sends a job to worker A, and hides it from idle worker B for 4 s. Worker A renders the book, sends it to the printer, waits for its “ok”, and sends “delete”. Each message takes 0.4 s.',
    question: 'Without heartbeats or keys, how long must rendering take to get two books?',
    section: 'Heartbeats let a short timeout cover a long job',
    hints: ['The 4 s start when the job leaves the queue. What must arrive there before they end?'],
    reason:
      'The timeout must also cover four messages: the job, “print”, “ok” and “delete”. That leaves 4 − 1.6 = 2.4 s for the work.',
    label: 'Rendering takes',
    unit: 's',
    from: 1.7,
    to: 5.9,
    step: 0.3,
    key: 2.6,
    mistakes: { 'forgets all messages': 4, 'counts the job and “delete”': 3.2, 'forgets one message': 2.8 },
    formerlyRight: [2.3, 2.9],
    safe: {
      text: 'One book',
      checks: numbers({ books: 1 }),
      because: 'Then the “delete” arrives while the job is still hidden, so worker B never gets it.',
    },
    broken: {
      text: 'Two books',
      checks: numbers({ books: 2 }),
      because: 'Less is enough. Until the “delete” arrives, even a finished job looks crashed to the queue.',
    },
  }),
  ask.transfer('old-address', 'A job reads the old value', {
    situation:
      'The queue is in Redis, and the job reads the user’s address from the database. Sometimes the email goes to the old address, and no job fails.',
    question: 'Which change fixes that?',
    exhibit: exhibit.code('change-email.ts', [
      'await db.transaction(async (tx) => {',
      '  await tx.users.update(id, { email });',
      "  await queue.add('confirm-email', { id });",
      '  await tx.auditLog.insert({ id, email });',
      '});',
    ]),
    section: 'A job can start before its transaction commits',
    hints: ['What does another connection read between lines 3 and 5?'],
    reason:
      'A worker sees only committed data. Enqueue after the commit, or save the job in the same transaction.',
    options: [
      answer('after', 'Enqueue after the transaction ends.').right(
        'The new address is then committed before any worker can get the job.',
      ),
      answer('last', 'Enqueue on the transaction’s last line.').wrong(
        'The race gets rarer, but a fast worker can still read the old address.',
      ),
      answer('retry', 'Give the job three retries.').wrong(
        'Retries need a failure. This job finds the old row, and succeeds.',
      ),
      answer('serializable', 'Make the transaction serializable.').wrong(
        'A serializable transaction hides its update until the commit too, and Redis isn’t part of it.',
      ),
    ],
  }),
];
