/** What the puzzles ask about a run. */

import { anyOf, keyMoment, ms, not, now, run, used } from '#/course/author';

export const hasOverflowed = run.counts('overflowed', { atLeast: 1 });
export const isAllAnswered = run.counts('unanswered', 0);
export const isKeyTooHot = run.counts('busiestPercent', { atLeast: 51 });
export const overloadsShardB = [isKeyTooHot, run.has({ type: 'sent', kind: 'rejected', from: 'shard1' })];

export const rejectedAnn = { person: 'Ann', mood: 'annoyed', says: 'Why can’t I comment?' } as const;
export const overflowed = {
  when: [hasOverflowed],
  text: '{overflowed} of 400 comments rejected',
  reaction: rejectedAnn,
};
export const unanswered = {
  when: [not(isAllAnswered)],
  text: '{unanswered} of 400 comments unanswered',
  status: 'degraded',
  reaction: { person: 'Ann', mood: 'waiting', says: 'Was it saved?' },
} as const;

/** By then, the rates on the stage are steady, and even a slight overload has filled its queue. */
export const STEADY_US = 2700 * ms;

export const shardBIsHot = keyMoment(
  STEADY_US,
  'With video ★, Shard B gets more comments than it can write.',
  isKeyTooHot,
  anyOf(now.waiting({ kind: 'saved', from: 'shard1' }), not(run.has({ type: 'dropped', to: 'shard1' }))),
);
export const burstArrives = keyMoment(
  { after: { type: 'sent', kind: 'rejected' } },
  'Late and new comments arrive together, and a queue overflows.',
  hasOverflowed,
  used('delay'),
);
export const twoShardsShare = keyMoment(
  STEADY_US,
  'Shards B and C share video ★, and both can keep up.',
  run.counts('viralShards', 2),
  not(hasOverflowed),
);
