/** The words for the messages, operations, disk writes and timers of the `sharding` protocol. */

import { BACKOFF, defineLabels, refusal, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import { isViral } from './traffic';
import type { ShardingDisk, ShardingMessages } from './types';

export const shardingLabels = defineLabels<ShardingMessages, ShardingDisk>({
  title: 'Sharding',
  icons: { shard: 'database' },
  messages: {
    comment: { noun: 'comment', text: ({ key }) => (isViral(key) ? 'viral' : `video ${key}`) },
    saved: reply('confirmation', 'saved'),
    rejected: refusal('rejection', ({ key }) => (isViral(key) ? 'rejected' : `video ${key} rejected`)),
    moved: refusal('“moved” error', 'moved'),
    export: 'request for a copy',
    exported: reply('old shard’s rows'),
    import: 'copy',
    imported: reply('copy’s receipt'),
  },
  operations: {
    'add-shard': 'addition of a shard',
    'look-up': 'look-up in the shard map',
    write: 'write of a comment',
    copy: 'copy to the new shard',
    switch: 'switch of the shard map',
  },
  writes: {
    comments: { append: ({ key }) => `stores a comment under key ${key}` },
    fences: { append: (key) => `stops taking comments under key ${key}` },
    shardCount: 'adds a shard',
    moves: { append: ({ key }) => `points key ${key} to its new shard` },
  },
  timers: {
    next: 'timer for the next comment',
    timeout: TIMEOUT,
    copy: TIMEOUT,
    move: TIMEOUT,
    retry: BACKOFF,
    write: WORK,
  },
});
