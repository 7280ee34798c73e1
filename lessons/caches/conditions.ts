/** What the puzzles ask about a run. */

import { keyMoment, now, run } from '#/course/author';

export const oldSet = { type: 'delivered', kind: 'set', contains: 10 } as const;
export const deletion = { type: 'delivered', kind: 'delete' } as const;
const rejection = { type: 'sent', kind: 'rejected' } as const;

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
  text: 'The database got overloaded',
  reaction: { person: 'Sam', mood: 'annoyed', says: 'Errors? In my shop?' },
} as const;

export const oldSetComesLast = keyMoment(
  { before: oldSet },
  'The delete is over, but the old “set $10” is still on its way.',
  run.has(deletion),
  now.waiting('set'),
);

export const crowdFillsDatabase = keyMoment(
  { after: rejection },
  'The database is full: it runs the same query eight times.',
  isOverloaded,
);
