import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  numbers,
  option,
  possibility,
  run,
  step,
} from '#/course/author';
import enqueueBeforeCommit from '#/protocols/job-queue/scenarios/enqueue-before-commit';
import * as variants from './scenario';

export const extraScenarios = [enqueueBeforeCommit];

export const story = defineStory(variants.slowJob, [
  step('Worker A takes the job', { type: 'delivered', kind: 'job' }, { afterUs: 300 * ms }).caption(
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
  { text: 'Watch the story. How many books are printed?' },
  {
    text: 'Raise **Visibility timeout** until Ann gets only one book. Is 5 s enough?',
    answer: 'No: the timeout must cover the rendering and every message up to “delete”, and 6 s is enough.',
    knobs: { timeout: [6, 10] },
    numbers: { books: [1, 1] },
  },
  {
    text: 'The timeout is 6 s, and A is working. Crash A. How long does Ann wait now?',
    answer: 'Ann waits 11.1 s, because the job stays hidden for the whole timeout before B gets it.',
    setup: { timeout: 6 },
    commands: [{ verb: 'crash', nodes: ['A'] }],
    numbers: { deliveries: [2, 99] },
  },
  {
    text: 'The timeout is 3 s again. Turn on **Heartbeats**. What does each heartbeat do to the queue’s ring?',
    answer: 'Each heartbeat refills the ring, so the job stays hidden until its worker has finished.',
    knobs: { heartbeats: true },
    numbers: { books: [1, 1] },
  },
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
      .because('The timeout doesn’t cancel A’s work. A doesn’t even hear of it.')
      .rightIf('both workers crash', variants.bothCrash),
    option('one', 'One', numbers({ books: 1 }))
      .because('The queue can’t see that A is still working, so B gets the job too.')
      .rightIf('the visibility timeout is 6 s', variants.longTimeout),
    option('two', 'Two', numbers({ books: 2 })).because(
      'B gets the job after 3 s, and both workers finish it.',
    ),
    option('more', 'Three or more', numbers({ books: { atLeast: 3 } }))
      .because('A deletes the job before B’s timeout runs out, so there is no third delivery.')
      .rightIf('A’s delete is lost', variants.slowJobDeleteLost),
  ],
});

const printRequest = (from: string) => ({ type: 'delivered', kind: 'print', from }) as const;

export const quiz = [
  ask.predict('heartbeats-cut-off', 'Heartbeats and a partition', variants.cutOff, {
    question:
      'Workers send heartbeats, the visibility timeout is 3 s, and the printer prints every request. Just after A gets a 4 s job, its link to the queue is cut. A keeps working, and B is idle. What happens?',
    pauseBefore: { type: 'command', verb: 'cut' },
    section: 'Heartbeats make repeats rare, and a key makes them harmless',
    isScale: true,
    hints: ['What does the queue receive from A? What could stop a second book?'],
    reason:
      'Heartbeats prevent a second run only while they arrive. An idempotency key doesn’t prevent it, but makes it harmless.',
    options: [
      option('one-run', 'One worker renders, one book', numbers({ deliveries: 1, books: 1 }))
        .because(
          'A’s heartbeats don’t arrive, so the queue gives the job to B while A goes on. Only the printer could refuse a repeat.',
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
      question:
        'Workers send heartbeats, the visibility timeout is 3 s, and the printer prints every request. While A renders, its process is paused for 10 s, and then goes on. B is idle. Whose book is printed?',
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
    section: 'Heartbeats make repeats rare, and a key makes them harmless',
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
