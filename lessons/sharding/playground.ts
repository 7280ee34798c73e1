import { definePlayground } from '#/course/author';
import { comments } from '#/protocols/sharding/running/comments';
import curves from './curves.json' with { type: 'json' };

const rejected = {
  type: 'gauge',
  gauge: 'rejected',
  label: 'comments rejected',
  singular: 'comment rejected',
} as const;
const pages = { type: 'gauge', gauge: 'pages', label: 'pages failed', singular: 'page failed' } as const;
const unanswered = {
  type: 'gauge',
  gauge: 'unanswered',
  label: 'comments unanswered',
  singular: 'comment unanswered',
} as const;
const crash = [{ type: 'crash', node: 'shard2' }] as const;

export default definePlayground({
  system: comments,
  intro: 'An app’s hash ring spreads quiet videos and the viral video ★ over three shards.',
  rows: [
    {
      id: 'video',
      label: 'By video',
      rule: 'All comments on a video go to one shard. Video ★ is on Shard B.',
      params: {},
    },
    {
      id: 'user',
      label: 'By user',
      rule: 'A comment goes to its author’s shard, so every page asks all three.',
      params: { shardKey: 'user' },
    },
    {
      id: 'split',
      label: 'Split key',
      rule: 'Sharded by video, but Shards B and C take the comments on ★ in turn.',
      params: { parts: 2 },
    },
  ],
  sliders: ['hot', 'load'],
  meters: [rejected, unanswered, pages],
  curves,
  steps: [
    {
      id: 'overloaded-from-where',
      guess: {
        facts:
          'The site gets 100 comments per second, and each shard can write 50. Each shard owns a third of the quiet videos.',
        question: 'From what share of comments on ★ is “By video” overloaded?',
        options: ['Over 25 %', 'Over 33 %', 'Over 50 %'],
        answer: 0,
      },
      rows: ['video', 'split'],
      meters: [rejected],
      controls: [{ type: 'slider', slider: 'hot' }],
      curve: { slider: 'hot', unit: 'per 100 requests, in the long run' },
      text: 'Raise ★’s share to 60 %, and watch Shard B’s queue.',
      hint: 'Just over the limit, the queue fills only slowly. Set “Comments on ★” to 60 %.',
      range: { slider: 'hot', min: 30 },
      needs: [
        { row: 'video', tag: 'error' },
        { row: 'split', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'hot', value: 60 }],
      conclusion:
        'From there on, ★ and its quiet neighbours together overload Shard B, although the other shards have room. At this load, “Split key” rejects none, because two shards share ★.',
    },
    {
      id: 'pages-need-shards',
      guess: {
        facts:
          'Visitors open four pages in turn: ★, and one quiet video from each shard. A page needs every shard that can have its comments. Now Shard C crashes.',
        question: 'How many of the four pages fail in “Split key”?',
        options: ['One', 'Two', 'Three', 'All four'],
        answer: 1,
      },
      meters: [pages, unanswered],
      controls: [{ type: 'fault', label: 'Crash Shard C', repairLabel: 'Restart Shard C', changes: crash }],
      text: 'Crash Shard C, and count the pages that fail.',
      hint: 'Leave Shard C down, until a visitor has tried to open ★’s page.',
      needs: [
        { row: 'split', tag: 'error' },
        { row: 'video', tag: 'right', isSameRequest: true },
      ],
      solution: crash,
      conclusion:
        'If Shard C stays down, one page in four fails in “By video”. The price of the split is that ★’s page fails too. In “By user”, all four fail.',
    },
    {
      id: 'split-spreads-harm',
      rows: ['video', 'split'],
      meters: [rejected],
      controls: [
        { type: 'slider', slider: 'hot' },
        { type: 'slider', slider: 'load' },
      ],
      text: 'Can a split hurt a quiet video? Make “Split key” reject a quiet video’s comment that “By video” saves.',
      hint: 'Set “All comments” to 140/s, and “Comments on ★” to 70 %. Half of ★ is then too much for Shard C.',
      needs: [
        { row: 'split', tag: 'new-neighbour' },
        { row: 'video', tag: 'right', isSameRequest: true },
      ],
      misses: [
        {
          row: 'split',
          tag: 'error',
          text: '“Split key” now rejects comments too. If Shard C rejects only those on ★, raise the load.',
        },
        {
          row: 'video',
          tag: 'error',
          text: 'Shard B of “By video” is full. Watch Shard C of “Split key”: if its queue doesn’t grow, raise the load.',
        },
      ],
      solution: [{ type: 'set', slider: 'load', value: 140 }, { type: 'set', slider: 'hot', value: 70 }, 20],
      conclusion:
        'A split removes no load, and gives the hot key new neighbours on Shard C. In all, “Split key” still rejects far fewer comments, because two shards write for ★.',
    },
  ],
});
