import { defineSandbox, not, now, run, say, second } from '#/course/author';
import {
  annAfterLongWait,
  extraBooks,
  hasExtraBook,
  hasNoBook,
  hasNoOverlap,
  hasTimedOut,
  isVeryLate,
  noBook,
  ONE_BOOK,
} from './conditions';
import { printShop } from './scenario';
import timeline from './timeline';

const hasAllFixes = now.params({ hasHeartbeats: true, isIdempotent: true, visibilityTimeoutUs: 3 * second });
const isRepeated = run.counts('ignored', { atLeast: 1 });

export default defineSandbox({
  replays: 'make-ann-wait',
  attack: ['crash A'],
  rules: 'Try to make Ann wait 15 s now, or to print two books.',
  healthy: 'The work takes longer than the timeout, but A’s heartbeats keep the job hidden.',
  ...printShop,
  variant: { knobs: { timeout: 3, heartbeats: true, key: true } },
  timeline: { ...timeline, untilUs: 13 * second },
  switches: [
    { id: 'timeout', label: 'Short timeout', off: { knobs: { timeout: 10 } } },
    { id: 'heartbeats', label: 'Heartbeats', off: { knobs: { heartbeats: false } } },
    { id: 'key', label: 'Idempotency key', off: { knobs: { key: false } } },
  ],
  outcomes: [
    extraBooks,
    { ...noBook, status: 'violated' },
    { when: [isVeryLate], text: ONE_BOOK, status: 'violated', reaction: annAfterLongWait },
    { when: [isRepeated], text: 'The key stopped a second book', status: 'degraded' },
    {
      when: [run.hasFacts({ isQueued: true })],
      text: 'A book, but the job isn’t deleted',
      status: 'degraded',
    },
    { when: [run.hasStatus('ok'), run.counts('waitSeconds', { atMost: 6 })], text: ONE_BOOK, status: 'ok' },
    { when: [not(hasNoBook)], text: ONE_BOOK, status: 'degraded' },
  ],
  reasons: [
    say('{repeatReason} No key stopped the repeat.', hasExtraBook),
    say('{firstExpiry}', isVeryLate, hasTimedOut),
    say(
      'Worker A can’t reach the printer, but each time, it asked for the job before B. A broken worker should stop asking.',
      hasNoBook,
      run.hasFacts({ outage: null }),
      run.has({ type: 'dropped', kind: 'print', reason: 'cut' }, { atLeast: 2 }),
      run.has({ type: 'sent', kind: 'job', to: 'B' }, 0),
    ),
    say('{lastExpiry}', isRepeated, hasTimedOut),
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
