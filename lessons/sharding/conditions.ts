/** What the puzzles and the sandbox ask about a run. */

import { not, run } from '#/course/author';

export const hasOverflowed = run.counts('overflowed', { atLeast: 1 });
export const isAllAnswered = run.counts('unanswered', 0);
export const isKeyTooHot = run.counts('busiestPercent', { atLeast: 51 });
export const overloadsShardB = [isKeyTooHot, run.has({ type: 'sent', kind: 'rejected', from: 'shard1' })];

export const rejectedAnn = { person: 'Ann', mood: 'annoyed', says: 'Why can’t I comment?' } as const;
export const overflowed = {
  when: [hasOverflowed],
  text: 'Rejected comments: {overflowed}',
  reaction: rejectedAnn,
};
export const unanswered = {
  when: [not(isAllAnswered)],
  text: 'Unanswered comments: {unanswered}',
  status: 'degraded',
  reaction: { person: 'Ann', mood: 'waiting', says: 'Was it saved?' },
} as const;
