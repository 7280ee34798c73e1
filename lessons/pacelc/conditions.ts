/** What the puzzles and the sandbox ask about a run. */

import { not, run } from '#/course/author';

export const isStale = run.counts('stale', { atLeast: 1 });
export const isBackwards = run.violates('linearizable');
export const isSaved = run.endsWith('leo-saves', 'ok');
export const isLeoKeptWaiting = run.counts('writeMs', { atLeast: 501 });

export const hasReceivedWrite = run.has({ type: 'delivered', kind: 'write' });
export const hasAnsweredLeo = run.has({ type: 'sent', kind: 'answer', to: 'leo' });

export const keptWaiting = {
  when: [isLeoKeptWaiting],
  text: 'Leo waited {writeMs} ms',
  status: 'degraded',
  reaction: { person: 'Leo', mood: 'annoyed', says: 'Why so slow?' },
} as const;
export const neverSaved = {
  when: [not(isSaved)],
  text: 'Leo never hears “saved”',
  status: 'degraded',
  reaction: { person: 'Leo', mood: 'waiting', says: 'Is it saved?' },
} as const;
export const annProtests = { person: 'Ann', mood: 'annoyed', says: '$10 or $12?' } as const;
