import {
  breaks,
  crash,
  definePuzzles,
  goal,
  keyMoment,
  ms,
  not,
  now,
  pause,
  resume,
  run,
  say,
  sayTiming,
  second,
  sliderChoice,
} from '#/course/author';
import brief from './brief';
import {
  annAfterLongWait,
  annWithTwoBooks,
  bothHaveTheJob,
  expiry,
  extraBooks,
  hasExtraBook,
  hasNoBook,
  hasNoOverlap,
  hasTimedOut,
  isVeryLate,
  noBook,
  ONE_BOOK,
  staysHidden,
  staysHiddenAfter,
} from './conditions';
import scenario, { printShop } from './scenario';
import timeline from './timeline';

const printByA = { type: 'sent', kind: 'print', from: 'A' } as const;
const crashOfA = { type: 'crashed', node: 'A' } as const;
const isPrintedByA = run.has({ type: 'persisted', key: 'books', contains: { worker: 'A', delivery: 1 } });
const hasHeartbeats = now.params({ hasHeartbeats: true });
const books = { number: 'books', label: 'Books', atMost: 1 };
const wait = { number: 'waitSeconds', label: 'Wait', unit: 's', atMost: 12 };

export default definePuzzles(
  {
    kind: 'live',
    id: 'make-ann-wait',
    replaces: ['keep-ann-waiting'],
    title: 'Keep Ann waiting',
    situation:
      'Worker A takes a job from a queue: it renders Ann’s photo book, sends it to the printer, and deletes the job. Meanwhile, the queue hides the job from worker B.',
    rules: 'Let Ann get her book, but only after 15 s or more.',
    concept: 'Visibility timeout',
    hints: [
      'Watch the ring around the queue. What happens if it runs out?',
      'Stop A from finishing, and leave B alone.',
    ],
    ...printShop,
    variant: { knobs: { timeout: 10 } },
    healthy: 'Ann gets her book after 5 s. Worker A deletes the job, so B has nothing to do.',
    timeline,
    goal: [isVeryLate],
    solution: ['crash A'],
    outcomes: [
      noBook,
      extraBooks,
      { when: [isVeryLate], text: ONE_BOOK, status: 'degraded', reaction: annAfterLongWait },
      { when: [run.hasStatus('ok'), not(hasTimedOut)], text: ONE_BOOK, status: 'ok' },
      { when: [run.counts('books', 1)], text: ONE_BOOK, status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'Worker A froze, but the queue couldn’t know that. It kept the job hidden until the timeout.',
          run.hasFacts({ isFirstOverdue: true }),
          run.inOrder(expiry, { type: 'resumed' }),
        ),
        keyMoment: staysHiddenAfter('paused'),
      },
      {
        ...say(
          'Worker A crashed, but the queue couldn’t know that. It kept the job hidden until the timeout.',
          run.inOrder({ type: 'delivered', kind: 'job', to: 'A' }, crashOfA),
          run.inOrder(crashOfA, expiry),
          run.has({ type: 'sent', kind: 'print', contains: 1 }, 0),
        ),
        keyMoment: staysHiddenAfter('crashed'),
      },
      {
        ...say(
          'The first try didn’t get through to the printer, but the queue kept the job hidden until the timeout.',
          hasTimedOut,
          run.has({ type: 'dropped', kind: 'print', from: 'A', message: 1 }),
        ),
        keyMoment: staysHidden,
      },
      { ...say('{firstExpiry}', hasTimedOut), keyMoment: staysHidden },
      {
        ...say('Ann waited, but not for the queue’s timeout. Can you do it by stopping only worker A?'),
        keyMoment: keyMoment(
          { before: { type: 'persisted', key: 'books' } },
          'The job never timed out, but it reaches the printer only now.',
          not(hasTimedOut),
          hasNoBook,
        ),
      },
    ],
    misses: [
      say('{outage} Leave a way to finish the job.', hasNoBook, not(run.hasFacts({ outage: null }))),
      say('No try has reached the printer so far. Stop only the first try.', hasNoBook),
      say('{repeatReason} Can you delay the first book more?', hasExtraBook),
      sayTiming(
        'Worker A never took the job, so B got it. Let your fault begin after A has the job.',
        run.has({ type: 'sent', kind: 'job', to: 'B', contains: 1 }),
      ),
      say(
        'Worker A froze, but woke up and finished the job. What if it stays silent for longer?',
        isPrintedByA,
        run.has({ type: 'resumed' }),
      ),
      sayTiming(
        'Worker A crashed {gap} after it had sent the book to the printer.',
        isPrintedByA,
        run.inOrder(printByA, crashOfA),
      ),
      say('Worker A had the job, and still reached the printer. What if A never finishes?', isPrintedByA),
    ],
    harderGoal: {
      id: 'crash-for-two-books',
      text: 'Crash A so that Ann gets two books.',
      when: [hasExtraBook],
      system: {
        variant: { knobs: { timeout: 4, work: 2 } },
        timeline: {
          ...timeline,
          untilUs: 8200 * ms,
          arrows: [{ on: printByA, isDeciding: true }, ...timeline.arrows],
        },
      },
      start: ['crash A'],
      prompt: 'The job and the timeout are shorter here. This crash only makes the book late. Drag it.',
      hint: 'The printer must hear from A, but the queue must not.',
      solution: ['crash A from 3300ms'],
      outcomes: [
        { ...extraBooks, text: 'One order, two books' },
        { when: [not(hasExtraBook)], text: 'Only one book', status: 'ok' },
      ],
      explanations: [
        {
          ...say(
            'Worker A crashed between “print” and “delete”. To the queue, that looks like a job that was never done.',
          ),
          keyMoment: keyMoment(
            { before: { type: 'delivered', kind: 'job', nth: 2 } },
            'The book is printed, but the queue hands the job out again.',
            run.counts('books', 1),
            now.waiting('job'),
          ),
        },
      ],
      misses: [
        sayTiming(
          'The job was handed out twice, but A crashed before it had sent the first “print”.',
          hasTimedOut,
        ),
        sayTiming(
          'Worker A’s “delete” left {gap} before the crash, so the queue never handed the job out again.',
          run.inOrder({ type: 'sent', kind: 'delete' }, crashOfA),
        ),
        {
          ...sayTiming('Worker A was back before the job reached it, so the crash changed nothing.'),
          unreached: 'It takes both handles: crash A from 300ms to 800ms.',
        },
      ],
    },
  },
  {
    kind: 'defend',
    id: 'slow-or-crashed-worker',
    title: 'One book, without a long wait',
    situation:
      'A queue gives Ann’s job to worker A, and gives it out again after a timeout. On a slow day, A needs 6 s, including a freeze of 1.5 s. Each message from A starts the timeout again.',
    rules: 'Print only one book if A is slow. If A crashes, let Ann wait at most 12 s.',
    concept: 'Heartbeats',
    hints: [
      'The timeout must be longer than the longest silence of a living worker. Can you shorten that silence?',
    ],
    scenario,
    timeline,
    choices: [
      sliderChoice('Timeout', [2, 3, 4, 6, 8, 10], 10, (timeout) => [`${timeout} s`, { knobs: { timeout } }]),
      {
        label: 'Workers report',
        options: [
          { id: 'done', label: 'When done', variant: {} },
          { id: 'heartbeats', label: 'Every second', variant: { knobs: { heartbeats: true } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Worker A is slow',
        variant: {
          knobs: { work: 6 },
          script: [
            { at: 2800 * ms, command: pause('A') },
            { at: 4300 * ms, command: resume('A') },
          ],
        },
        limits: [books],
        failures: [
          say(
            'Worker A sent no report while it was frozen, and that silence was longer than the timeout.',
            breaks(books),
            hasHeartbeats,
          ),
          say(
            'The timeout ran out while A was still working. Worker B got the job too, and nothing stopped A.',
            breaks(books),
          ),
        ],
        success: 'The job stayed hidden until A had finished.',
        keyMoments: [
          bothHaveTheJob,
          keyMoment(
            { before: { type: 'resumed' } },
            'Worker A is frozen, but the timeout hasn’t run out.',
            now.node('A', { status: 'paused' }),
            not(hasTimedOut),
          ),
        ],
      },
      {
        title: 'Worker A crashes',
        variant: { script: [{ at: 2 * second, command: crash('A') }] },
        limits: [wait],
        failures: [say('Worker B was idle, but the job stayed hidden for the whole timeout.', breaks(wait))],
        success: 'The timeout ran out soon after the crash, and B took over.',
        keyMoments: [staysHiddenAfter('crashed')],
      },
    ],
    outcomes: [
      { when: [breaks(books)], text: '{books} books', status: 'violated', reaction: annWithTwoBooks },
      { when: [breaks(wait)], text: ONE_BOOK, status: 'degraded', reaction: annAfterLongWait },
      { when: [run.counts('books', 1)], text: ONE_BOOK, status: 'ok' },
    ],
    explanation:
      'With regular reports, called heartbeats, the timeout no longer has to cover the whole job. It only has to cover the longest gap between two heartbeats.',
  },
  {
    kind: 'break',
    id: 'two-books',
    title: 'Print twice, one worker at a time',
    situation:
      'A worker takes Ann’s job from a queue, works for 2.5 s, prints her book, and deletes the job. The queue gives the job out again after 2 s without a heartbeat.',
    rules:
      'Get two books printed, with only one worker at a time. You deliver each <Term>heartbeat</Term> (♥) and each “delete”.',
    concept: 'Redelivery',
    hints: [
      'How does the queue learn that the job is done?',
      'Keep the job hidden while a worker has it. Let the time run out after the book is printed.',
    ],
    scenario,
    variant: {
      knobs: { heartbeats: true, timeout: 2 },
      params: { workUs: 2500 * ms },
      workload: [{ at: 0, node: 'queue', op: { f: 'enqueue' } }],
    },
    network: {
      holds: ['heartbeat', 'delete'],
      keepsLatest: ['heartbeat', 'delete'],
      untilUs: 8 * second,
      opening: ['wait', 'wait'],
    },
    goals: [
      goal('Ann gets 2 books', 'Ann didn’t get 2 books', run.counts('books', 2)),
      goal('One worker at a time', 'Both workers had the job', hasNoOverlap),
    ],
    outcomes: [
      {
        when: [hasExtraBook, hasNoOverlap],
        decidedBy: [
          { type: 'sent', kind: 'delete', from: 'A', nth: 1 },
          { type: 'delivered', kind: 'delete', from: 'A', nth: 1 },
        ],
        text: 'The finished job ran again: {books} books',
        status: 'violated',
        reaction: annWithTwoBooks,
      },
      {
        when: [hasExtraBook],
        isFinal: true,
        text: '{books} books, but A and B overlapped',
        status: 'violated',
        reaction: annWithTwoBooks,
      },
      {
        when: [not(hasNoOverlap)],
        text: 'Both workers had the job',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'waiting', says: 'Two workers for one book?' },
      },
      {
        when: [run.counts('books', 1), now.stores('queue', 'job', 'deleted')],
        decidedBy: [{ type: 'delivered', kind: 'delete' }],
        text: 'The queue knows the job is done: 1 book',
        status: 'ok',
        reaction: { person: 'Ann', mood: 'pleased', says: 'One book, as I ordered.' },
      },
      {
        when: [run.counts('books', 1)],
        text: '1 book, but the queue doesn’t know that yet',
        status: 'degraded',
      },
    ],
    explanations: [
      say(
        'Worker A printed the book, but its “delete” didn’t arrive in time, so the queue gave the job out again. Printing and deleting are two steps, and no heartbeat closes the gap between them.',
      ),
    ],
    deadEnds: [
      say('Both workers have the job now: no heartbeat kept it hidden.', not(hasNoOverlap)),
      say('The job is deleted, so no worker will get it again.', now.stores('queue', 'job', 'deleted')),
      say('No heartbeat arrived in time. The job is visible, so the other worker will start too early.'),
    ],
    fix: { variant: { knobs: { key: true } } },
  },
  brief,
);
