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
  steps: [
    {
      id: 'even-but-fragile',
      text: 'Make a quiet video’s page fail in “By user”, but in no other design.',
      hint: 'Crash Shard A, and wait for the page of a quiet video on another shard.',
      conclusion: 'When every page needs every shard, one silent shard is enough.',
      needs: [
        { row: 'user', tag: 'quiet-page-failed' },
        { row: 'video', tag: 'right', isSameRequest: true },
        { row: 'split', tag: 'right', isSameRequest: true },
      ],
      solution: [{ type: 'crash', node: 'shard0' }],
    },
    {
      id: 'split-spreads-harm',
      text: 'Make “Split ★” reject a quiet video’s comment that “By video” saves.',
      hint: 'Set “Comments” to 140/s, and “Share on ★” to 70 %. Half of ★ is then too much for Shard C.',
      conclusion: 'A split removes no load, and gives the hot key new neighbours.',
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
      id: 'split-saves-neighbour',
      text: 'Make “Split ★” save a quiet video’s comment that “By video” rejects.',
      hint: 'Set “Share on ★” to 60 %. That is too much for Shard B alone, but not for two shards.',
      conclusion: 'The split made room. In return, ★’s page needs two shards.',
      needs: [
        { row: 'split', tag: 'right' },
        { row: 'video', tag: 'neighbour', isSameRequest: true },
      ],
      solution: [{ type: 'set', slider: 'hot', value: 60 }],
    },
  ],
});
