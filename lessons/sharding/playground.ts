import { definePlayground } from '#/course/author';
import { comments } from '#/protocols/sharding/running/comments';

export default definePlayground({
  system: comments,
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
      label: 'Split ★',
      rule: 'Sharded by video, but Shards B and C take the comments on ★ in turn.',
      params: { parts: 2 },
    },
  ],
  sliders: ['hot', 'load'],
  meters: [
    { type: 'gauge', gauge: 'rejected', label: 'rejected' },
    { type: 'gauge', gauge: 'unanswered', label: 'unanswered' },
    { type: 'gauge', gauge: 'pages', label: 'page errors' },
  ],
  goals: [
    {
      id: 'split-spreads-harm',
      text: 'Make the split hurt a quiet video that is safe without it.',
      hint: 'Raise both sliders, until half of ★ is too much for Shard C.',
      conclusion: 'Splitting removes no load. It gives the hot key new neighbours.',
      needs: [
        { row: 'split', tag: 'new-neighbour' },
        { row: 'video', tag: 'right', isSameRequest: true },
      ],
      solution: [
        { type: 'set', slider: 'load', value: 140 },
        { type: 'set', slider: 'hot', value: 70 },
      ],
    },
    {
      id: 'even-but-fragile',
      text: 'Make “By user” fail a quiet video’s page that both other sites show.',
      hint: 'Crash any shard, and wait for the page of a quiet video on another shard.',
      conclusion: 'When every page needs every shard, one silent shard is enough.',
      needs: [
        { row: 'user', tag: 'quiet-page-failed' },
        { row: 'video', tag: 'right', isSameRequest: true },
        { row: 'split', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'shard0' }],
    },
    {
      id: 'split-saves-neighbour',
      text: 'Now make the split save a quiet video’s comment that “By video” rejects.',
      hint: 'Give ★ more than Shard B can write, but not too much for two shards.',
      conclusion: 'The split made room. In return, ★’s page needs two shards.',
      needs: [
        { row: 'split', tag: 'right' },
        { row: 'video', tag: 'neighbour', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'hot', value: 60 }],
    },
  ],
});
