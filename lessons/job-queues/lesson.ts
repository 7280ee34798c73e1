import { answer, ask, claim, defineStory, exhibit, ms, numbers, option, step } from '#/course/author';
import enqueueBeforeCommit from '#/protocols/job-queue/scenarios/enqueue-before-commit';
import * as variants from './scenario';

export const extraScenarios = [enqueueBeforeCommit];

export const story = defineStory(variants.slowJob, [
  step('A takes the job', { type: 'delivered', kind: 'job' }, { afterUs: 300 * ms }).caption(
    'Worker A renders Ann’s book, which takes 4 s. The queue keeps the job, but hides it for 3 s.',
  ),
  step(
    'Two rings run down',
    { type: 'sent', kind: 'poll', from: 'B', nth: 3 },
    { afterUs: 700 * ms, asks: 'How many books will Ann get?' },
  ).caption('The rings show the time left. A is healthy, but the queue’s time is nearly up.'),
  step(
    'The job is delivered again',
    { type: 'delivered', kind: 'job', nth: 2 },
    { afterUs: 200 * ms },
  ).caption('The queue heard nothing from A, so it gave the job to B. Now both render the same book.'),
  step('A finishes', { type: 'delivered', kind: 'delete' }, { afterUs: 100 * ms }).caption(
    'A’s book is printed, and A has deleted the job. That doesn’t stop B.',
  ),
  step(
    'One order, two books',
    { type: 'persisted', key: 'books', nth: 2 },
    { afterUs: 100 * ms, answers: true },
  ).caption('B’s book is printed too. Nothing crashed, no message was lost, and both workers succeeded.'),
]);

export const tasks = [
  {},
  { knobs: { timeout: [6, 10] }, numbers: { books: [1, 1] } },
  {
    knobs: { timeout: [6, 10] },
    commands: [{ verb: 'crash', nodes: ['A'] }],
    numbers: { deliveries: [2, 99] },
  },
  { knobs: { heartbeats: true }, numbers: { books: [1, 1] } },
];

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

export const prediction = ask.predict('bet', 'A job outlasts its timeout', variants.slowJob, {
  question:
    'A queue hides a job for 3 s after it delivers it. Worker A needs 4 s to render the book, and worker B is idle. Nothing fails. How many books are printed?',
  section: 'The queue can’t tell slow from dead',
  hints: [
    'What does the queue know about A after 3 s?',
    'A hasn’t deleted the job, so the queue makes it visible again.',
    'Does anything tell A to stop?',
  ],
  reason: 'When the visibility timeout runs out, the queue starts a second run. It doesn’t stop the first.',
  isScale: true,
  options: [
    option('none', 'None', numbers({ books: 0 }))
      .because('The timeout doesn’t cancel A’s work. A doesn’t even hear of it.', 'rollback-after-timeout')
      .rightIf('both workers crash', variants.bothCrash),
    option('one', 'One', numbers({ books: 1 }))
      .because(
        'The queue can’t see that A is still working, so B gets the job too.',
        'slow-differs-from-dead',
      )
      .rightIf('the visibility timeout is 6 s', variants.longTimeout),
    option('two', 'Two', numbers({ books: 2 })).because(
      'B gets the job after 3 s, and both workers finish it.',
    ),
  ],
});

export const quiz = [
  ask.predict('cut-off', 'Heartbeats and a partition', variants.cutOff, {
    question:
      'Workers send heartbeats. Just after A gets the job, its link to the queue is cut. A can still reach the printer, and keeps working. How many books are printed?',
    section: 'Heartbeats make repeats rare, and a key makes them harmless',
    hints: [
      'What does the queue receive from A?',
      'To the queue, A looks as if it had crashed.',
      'What stops A from printing?',
    ],
    reason: 'Heartbeats only help while they arrive. Only the printer can refuse the second book.',
    isScale: true,
    options: [
      option('one', 'One', numbers({ books: 1 }))
        .because(
          'A’s heartbeats don’t arrive, so the queue gives the job to B while A goes on.',
          'slow-differs-from-dead',
        )
        .rightIf('A crashes instead', variants.crashDuringWork),
      option('two', 'Two', numbers({ books: 2 })).because(
        'The timeout runs out, and both A and B print the book.',
      ),
    ],
  }),
  ask.transfer('old-address', 'A job reads the old value', {
    question:
      'The queue is in Redis, and the job reads the user’s address from the database. Now and then the email goes to the old address, and no job fails. Which change fixes that?',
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
        'The last line still runs before the commit. The race gets rarer, but it stays.',
      ),
      answer('retry', 'Give the job three retries.').wrong(
        'Retries need a failure. This job finds the old row, and succeeds.',
      ),
      answer('serializable', 'Make the transaction serializable.').wrong(
        'A serializable transaction hides its update until the commit too, and Redis isn’t part of it.',
        'transactions-prevent-races',
      ),
    ],
  }),
  ask.transfer('check-first', 'Reviewing a duplicate check', {
    question:
      'This job sometimes outlasts its visibility timeout. When can it still print two books for one order?',
    exhibit: exhibit.code('print-book.ts', [
      'if (await orders.isPrinted(id)) return;',
      'const pdf = await render(id); // slow',
      'await printer.print(pdf);',
      'await orders.markPrinted(id);',
    ]),
    section: 'Heartbeats make repeats rare, and a key makes them harmless',
    hints: ['At which line is the first worker when the second one runs line 1?'],
    reason:
      'A check before the work misses a run that hasn’t finished. The printer itself must reject the repeat.',
    isMultiple: true,
    options: [
      answer('overlap', 'A second worker starts during line 2.').right(
        'The order isn’t marked yet, so both workers pass the check.',
      ),
      answer('crash', 'The worker crashes just after line 3.').right(
        'The book is printed but not marked, so the next delivery prints it again.',
      ),
      answer('delete', 'The job’s delete is lost after line 4.').wrong(
        'After a lost delete, the next worker finds the mark and returns.',
      ),
      answer('early', 'The only worker crashes during line 2.').wrong(
        'A crash during rendering has printed nothing, so the next delivery prints the first book.',
      ),
    ],
  }),
];
