/** What the puzzles and the sandbox ask about a run. */

import { run } from '#/course/author';

export const hasNoOverlap = run.counts('overlaps', 0);
export const hasNoBook = run.counts('books', 0);
export const hasExtraBook = run.counts('books', { atLeast: 2 });
export const isVeryLate = run.counts('waitMs', { atLeast: 15_000 });
export const hasTimedOut = run.has({ type: 'timer fired', name: 'visibility' });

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
