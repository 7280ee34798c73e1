/** What the puzzles and the sandbox ask about a run. */

import { run } from '#/course/author';

export const isCacheStale = run.hasFacts({ isCacheStale: true });
export const hasLateSet = run.hasFacts({ latePrice: '$10' });
export const isOverloaded = run.counts('rejectedQueries', { atLeast: 1 });
export const isOldPriceDeleted = run.hasFacts({ isOldPriceDeleted: true });
export const bypassesCrashedCache = [
  run.has({ type: 'dropped', kind: 'get', reason: 'receiver down' }),
  run.has({ type: 'completed', node: 'web', outcome: 'ok' }),
  run.has({ type: 'delivered', kind: 'hit' }, 0),
];

export const keepsOldPrice = {
  text: 'The cache keeps $10',
  status: 'violated',
  reaction: { person: 'Sam', mood: 'upset', says: 'But it costs $12!' },
} as const;

export const overloaded = {
  when: [isOverloaded],
  text: 'The database is overloaded',
  reaction: { person: 'Sam', mood: 'annoyed', says: 'Errors? In my shop?' },
} as const;
