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
      isAboutPrice: true,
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
});
