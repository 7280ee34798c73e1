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
  ONE_BOOK,
  staysHidden,
} from './conditions';
import { printShop } from './scenario';
import timeline from './timeline';

const hasAllFixes = now.params({ hasHeartbeats: true, isIdempotent: true, visibilityTimeoutUs: 3 * second });
const isRepeated = run.counts('ignored', { atLeast: 1 });
const isQueued = run.hasFacts({ isQueued: true });
const hasOutage = not(run.hasFacts({ outage: null }));
const isOnTime = run.counts('waitSeconds', { atMost: 6 });
const waitsForLongTimeout = [
  isVeryLate,
  used('off timeout'),
  run.inOrder(expiry, { type: 'persisted', key: 'books' }),
];
const GUARDED_KINDS = ['job', 'heartbeat', 'print', 'printed', 'delete'];
const isUntested = not(anyOf(hasTimedOut, used('slider'), ...GUARDED_KINDS.map(disturbed)));
const secondPrint = { type: 'delivered', kind: 'print', nth: 2 } as const;

export default defineSandbox({
  replays: 'make-ann-wait',
  attack: ['crash A'],
  rules: 'Try to make Ann wait 15 s now, or to print two books.',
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
    },
    {
      id: 'heartbeats',
      label: 'Heartbeats',
      off: { knobs: { heartbeats: false } },
      attack: ['off heartbeats', 'off key', 'slider 1'],
    },
    {
      id: 'key',
      label: 'Idempotency key',
      off: { knobs: { key: false } },
      attack: ['off key', 'drop delete 1 A>queue'],
    },
  ],
  outcomes: [
    extraBooks,
    { when: waitsForLongTimeout, text: ONE_BOOK, status: 'violated', reaction: annAfterLongWait },
    { ...noBook, status: 'uncovered' },
    { when: [isVeryLate], text: ONE_BOOK, status: 'uncovered', reaction: annAfterLongWait },
    { when: [isQueued], text: 'One book, but the job isn’t deleted', status: 'uncovered' },
    { when: [isUntested], text: ONE_BOOK, status: 'untested' },
    { when: [isRepeated], text: 'The key stopped a second book', status: 'degraded' },
    { when: [not(isOnTime, run.counts('attempts', 1))], text: ONE_BOOK, status: 'degraded' },
    { when: [isOnTime], text: ONE_BOOK, status: 'ok' },
  ],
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
    say('{outage} No fix covers that, but the job is still saved in the queue.', hasNoBook, hasOutage),
    say(
      'Worker A can’t reach the printer, but keeps taking the job before B. No fix covers that, but the job isn’t lost.',
      hasNoBook,
      run.has({ type: 'dropped', kind: 'print', reason: 'cut' }, { atLeast: 2 }),
      run.has({ type: 'sent', kind: 'job', to: 'B' }, 0),
    ),
    say(
      'The job wasn’t lost, and made one book. But no fix makes it fast while your faults keep delaying it.',
      isVeryLate,
    ),
    say('{outage} No fix covers that, so the finished job may run again.', isQueued, hasOutage),
    say(
      'The printer’s “ok” or the “delete” keeps coming too late or not at all. No fix here limits the tries.',
      isQueued,
    ),
    say(
      'Nothing disturbed the worker that had the job. Try crashing it or cutting it off while it works.',
      isUntested,
    ),
    {
      ...say('{firstExpiry}', isRepeated, not(hasNoOverlap), run.counts('deliveries', 2)),
      keyMoment: bothHaveTheJob,
    },
    {
      ...say('{lastExpiry}', isRepeated, hasTimedOut),
      keyMoment: keyMoment(
        { after: secondPrint },
        'The printer knows this key, and ignores the second “print”.',
        isRepeated,
      ),
    },
    {
      ...say(
        'Worker A crashed, but the short timeout ran out after 3 s of silence, and B took over.',
        not(used('off timeout')),
        run.inOrder({ type: 'crashed', node: 'A' }, expiry),
        run.has({ type: 'persisted', key: 'books', contains: { worker: 'B', delivery: 2 } }),
      ),
      keyMoment: keyMoment(
        { before: { type: 'delivered', kind: 'job', to: 'B' } },
        'The 3 s are over, so the queue hands the job to B.',
        hasTimedOut,
        now.waiting({ kind: 'job', to: 'B' }),
      ),
    },
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With all fixes on and no freeze, make both workers do the job at once.',
      when: [hasAllFixes, not(hasNoOverlap), isRepeated, run.has({ type: 'paused' }, 0)],
      hint: 'Let A work, but keep its heartbeats from the queue.',
      solution: ['cut queue A'],
    },
    {
      id: 'sandbox-2',
      text: 'Print two books, without losing a message or stopping a worker. Keep heartbeats.',
      when: [
        hasExtraBook,
        now.params({ hasHeartbeats: true }),
        ...(['dropped', 'paused', 'crashed'] as const).map((type) => run.has({ type }, 0)),
      ],
      hint: 'Switch the key off. A worker waits only 2 s for the printer’s “ok”. What does it do if that comes later?',
      solution: ['off key', 'delay A printer 1000ms'],
    },
  ],
});
