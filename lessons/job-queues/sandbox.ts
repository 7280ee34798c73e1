import {
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  not,
  now,
  run,
  say,
  second,
  used,
} from '#/course/author';
import {
  annAfterLongWait,
  bothHaveTheJob,
  expiry,
  extraBooks,
  hasExtraBook,
  hasNoBook,
  hasNoOverlap,
  hasTimedOut,
  isVeryLate,
  noBook,
  staysHidden,
} from './conditions';
import { printShop } from './scenario';
import timeline from './timeline';

const isRepeated = run.counts('ignored', { atLeast: 1 });
const isQueued = run.hasFacts({ isQueued: true });
const hasOutage = not(run.hasFacts({ outage: null }));
const waitsForLongTimeout = [
  isVeryLate,
  used('off timeout'),
  run.inOrder(expiry, { type: 'persisted', key: 'books' }),
];
const GUARDED_KINDS = ['job', 'heartbeat', 'print', 'printed', 'delete'];
const isUntested = not(anyOf(hasTimedOut, used('slider'), ...GUARDED_KINDS.map(disturbed)));
const secondPrint = { type: 'delivered', kind: 'print', nth: 2 } as const;
const heartbeat = { type: 'delivered', kind: 'heartbeat' } as const;
const takesOver = [
  run.inOrder({ type: 'crashed', node: 'A' }, expiry),
  run.has({ type: 'persisted', key: 'books', contains: { worker: 'B', delivery: 2 } }),
];
const handsJobToB = keyMoment(
  { before: { type: 'delivered', kind: 'job', to: 'B' } },
  'The 3 s are over, so the queue hands the job to B.',
  hasTimedOut,
  now.waiting({ kind: 'job', to: 'B' }),
);
const ignoresSecondPrint = keyMoment(
  { after: secondPrint },
  'The printer knows this key, and ignores the second “print”.',
  isRepeated,
);

export default defineSandbox({
  replays: 'make-ann-wait',
  attack: ['crash A'],
  rules: 'Try to print two books.',
  healthy: 'The work takes longer than the timeout, but A’s heartbeats keep the job hidden.',
  ...printShop,
  variant: { knobs: { timeout: 3, heartbeats: true, key: true } },
  timeline: { ...timeline, untilUs: 13 * second },
  switches: [
    {
      id: 'timeout',
      label: 'Short timeout',
      off: { knobs: { timeout: 10 } },
      attack: ['off timeout', 'crash A'],
      round: {
        goal: 'The visibility timeout is back at 10 s, instead of 3 s.',
        prompt: 'Worker A fails. Watch how long the job stays hidden from B.',
        harm: [isVeryLate],
        timeline,
        breaks: [
          {
            ...say(
              'Worker A crashed, but the queue can’t see that. It kept the job hidden for the full 10 s before B got it.',
              ...waitsForLongTimeout,
              ...takesOver,
            ),
            keyMoment: staysHidden,
          },
        ],
        cures: [
          {
            ...say(
              'The queue waited through only 3 s of silence before it gave the job to B. Ann had her book after {waitSeconds} s.',
              ...takesOver,
            ),
            keyMoment: handsJobToB,
          },
        ],
      },
    },
    {
      id: 'heartbeats',
      label: 'Heartbeats',
      off: { knobs: { heartbeats: false } },
      attack: ['off heartbeats', 'off key'],
      round: {
        goal: 'The timeout is 3 s, with no heartbeats or idempotency key.',
        prompt: 'Nothing fails, but the work takes 4 s. Watch who has the job.',
        timeline: { ...timeline, untilUs: 10 * second },
        breaks: [
          {
            ...say(
              'Worker A needs 4 s, so it was still working after 3 s. The queue gave the job to B too, and both printed it.',
              hasTimedOut,
              not(hasNoOverlap),
            ),
            keyMoment: bothHaveTheJob,
          },
        ],
        cures: [
          {
            ...say(
              'Each of A’s heartbeats started the 3 s again. So the job stayed hidden until A deleted it, and B never got it.',
              run.has(heartbeat),
              not(hasTimedOut),
              run.counts('deliveries', 1),
            ),
            keyMoment: keyMoment(
              { after: { ...heartbeat, nth: 2 } },
              'A heartbeat arrives, and the timeout starts again.',
              not(hasTimedOut),
            ),
          },
        ],
      },
    },
    {
      id: 'key',
      label: 'Idempotency key',
      off: { knobs: { key: false } },
      attack: ['off key', 'late delete 1 A>queue 4000ms'],
      round: {
        goal: 'Heartbeats are on, but the printer checks no key. Print two books.',
        start: ['off key', 'late delete 1 A>queue 400ms'],
        deadline: { type: 'timer fired', node: 'queue', name: 'visibility' },
        prompt:
          'The last heartbeat hides the job for 3 s more. Drag the head of the “delete” arrow past the timeout.',
        timeline: {
          ...timeline,
          untilUs: 15 * second,
          arrows: [{ on: { type: 'sent', kind: 'print' }, label: 'print' }, ...timeline.arrows],
        },
        misses: [
          say(
            'Worker A’s “delete” arrived while the job was still hidden, so B never got the job.',
            not(hasTimedOut),
          ),
          say(
            'The timeout ran out, but the “delete” arrived before a worker asked for the job. Make it a little later.',
            run.counts('deliveries', 1),
          ),
        ],
        cures: [
          {
            ...say(
              'B still ran the job again, but its “print” had the same key as A’s. So the printer ignored it.',
              isRepeated,
              run.has({ type: 'sent', kind: 'print', from: 'B' }),
            ),
            keyMoment: ignoresSecondPrint,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'At most one book is printed',
    keptIf: not(hasExtraBook),
    failures: [{ ...say('{books} books were printed'), reaction: extraBooks.reaction }],
  },
  price: {
    text: 'Ann’s book is printed in under 15 s',
    keptIf: not(anyOf(hasNoBook, isVeryLate)),
    failures: [
      { ...say('Ann’s book wasn’t printed', hasNoBook), reaction: noBook.reaction },
      { ...say('Ann waited {waitSeconds} s for her book'), reaction: annAfterLongWait },
    ],
  },
  reasons: [
    {
      ...say('{repeatReason} No key stopped the repeat.', hasExtraBook),
      keyMoment: keyMoment(
        { before: secondPrint },
        'The book is printed, but a second “print” is on its way.',
        run.counts('books', 1),
        now.waiting('print'),
      ),
    },
    {
      ...say(
        'The first try made no book in time, and the queue waited through 10 s of silence before it tried again.',
        ...waitsForLongTimeout,
      ),
      keyMoment: staysHidden,
    },
    say('{outage} The job is still saved in the queue.', hasNoBook, hasOutage),
    say(
      'The job isn’t lost. But the queue can’t choose a healthy worker, and no try has reached the printer yet.',
      hasNoBook,
    ),
    say(
      'The job wasn’t lost, and made one book. But no “print” reached the printer within 15 s.',
      isVeryLate,
    ),
    say('{outage} So the finished job may run again.', isQueued, hasOutage),
    say(
      'The printer’s “ok” or the “delete” keeps coming too late or not at all. Nothing here limits the tries.',
      isQueued,
    ),
    say(
      'Nothing disturbed the worker that had the job. Try crashing it or cutting it off while it works.',
      isUntested,
    ),
    {
      ...say(
        '{firstExpiry} The key stopped a second book.',
        isRepeated,
        not(hasNoOverlap),
        run.counts('deliveries', 2),
      ),
      keyMoment: bothHaveTheJob,
    },
    {
      ...say('{lastExpiry} The key stopped a second book.', isRepeated, hasTimedOut),
      keyMoment: ignoresSecondPrint,
    },
    {
      ...say(
        'Worker A crashed, but the short timeout ran out after 3 s of silence, and B took over.',
        not(used('off timeout')),
        ...takesOver,
      ),
      keyMoment: handsJobToB,
    },
  ],
});
