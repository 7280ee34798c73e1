import { defineSandbox, ms, not, now, run, say, used, withoutNodes } from '#/course/author';
import chart from './chart';
import { hasOverflowed, isAllAnswered, overflowed, overloadsShardB, unanswered } from './conditions';
import { site } from './scenario';

const isSplit = now.params({ parts: 2 });
const isOnlyUnanswered = [not(hasOverflowed), not(isAllAnswered)];
const readsTwoShards = run.counts('viralShards', 2);

export default defineSandbox({
  replays: 'overload-a-shard',
  attack: ['slider 60'],
  rules: 'Try to overload a shard now.',
  healthy: 'Video ★ has two IDs, on Shards B and C. So far, it gets no comments.',
  scenario: withoutNodes(site, 'shard3'),
  variant: { knobs: { hot: 0, parts: 2 } },
  slider: 'hot',
  chart,
  settleUs: 1200 * ms,
  switches: [{ id: 'split', label: 'Two IDs for video ★', off: { knobs: { parts: 1 } } }],
  outcomes: [
    { ...overflowed, status: 'violated' },
    { ...unanswered, status: 'violated' },
    { when: [readsTwoShards], text: 'All saved, but ★ is on 2 shards', status: 'degraded' },
    { when: [isAllAnswered], text: 'Every comment is saved', status: 'ok' },
  ],
  reasons: [
    say(
      'One ID always leads to one shard, so Shard B gets {busiestPercent} % of the comments.',
      not(isSplit),
      ...overloadsShardB,
    ),
    say(
      'When the delay ended, late and new comments arrived together. The shard had too little room for that burst.',
      hasOverflowed,
      used('delay'),
    ),
    say(
      'The busiest shard gets {busiestPercent} comments per second, and can write 50. But the video’s page must ask two shards.',
      not(hasOverflowed),
      isAllAnswered,
      readsTwoShards,
    ),
    say(
      'The busiest shard gets {busiestPercent} comments per second, and can write 50.',
      not(hasOverflowed),
      isAllAnswered,
    ),
    say(
      'While the app was down, it took no comments.',
      ...isOnlyUnanswered,
      run.counts('unstarted', { atLeast: 1 }),
    ),
    say(
      'The shards saved {savedUnanswered} of them, but the app got no “saved” in time.',
      ...isOnlyUnanswered,
      run.counts('savedUnanswered', { atLeast: 10 }),
    ),
    say(
      'Each ID has one shard. If a comment doesn’t reach it, no other shard helps: shards aren’t replicas.',
      ...isOnlyUnanswered,
      run.has({ type: 'dropped', kind: 'comment' }),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With two IDs, make a shard reject a comment.',
      when: [isSplit, hasOverflowed],
      hint: 'A nearly full shard has no room for a burst. Delay Shard B’s link, and end that delay while comments still come.',
      solution: ['slider 60', 'delay app shard1 400ms from 0ms to 2500ms'],
    },
  ],
});
