/** What the puzzles ask about a run. */

import { keyMoment, not, now, run } from '#/course/author';

export const expiry = { type: 'timer fired', name: 'visibility' } as const;

const isHidden = now.stores('queue', 'job', 'hidden');
export const hasNoOverlap = run.counts('overlaps', 0);
export const hasNoBook = run.counts('books', 0);
export const hasExtraBook = run.counts('books', { atLeast: 2 });
export const isVeryLate = run.counts('waitMs', { atLeast: 15_000 });
export const hasTimedOut = run.has(expiry);

export const annWithTwoBooks = { person: 'Ann', mood: 'annoyed', says: 'I ordered only ONE!' } as const;
export const annAfterLongWait = { person: 'Ann', mood: 'annoyed', says: 'What took so long?' } as const;

export const ONE_BOOK = 'A book after {waitSeconds} s';
export const noBook = {
  when: [hasNoBook],
  text: 'No book yet',
  status: 'degraded',
  reaction: { person: 'Ann', mood: 'waiting', says: 'Where’s my book?' },
} as const;
export const extraBooks = {
  when: [hasExtraBook],
  text: '{books} books, the first after {waitSeconds} s',
  status: 'violated',
  reaction: annWithTwoBooks,
} as const;

const isIdle = (worker: string) => now.node(worker, { state: { phase: 'idle' } });

export const staysHidden = keyMoment(
  { before: expiry },
  'Ann has no book, but the job stays hidden until the timeout.',
  hasNoBook,
  isHidden,
);

export const staysHiddenAfter = (status: 'crashed' | 'paused') =>
  keyMoment(
    { before: expiry },
    `Worker A is ${status === 'crashed' ? 'down' : 'frozen'} and B is idle, but the job stays hidden.`,
    now.node('A', { status }),
    isIdle('B'),
    isHidden,
  );

export const bothHaveTheJob = keyMoment(
  { after: { type: 'delivered', kind: 'job', nth: 2 } },
  'The timeout has run out, and now both workers have the job.',
  hasTimedOut,
  not(hasNoOverlap),
);
