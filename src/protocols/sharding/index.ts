/** The `sharding` protocol: an app spreads the comments on videos over shards, and one video goes viral. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { app } from './app';
import { shardingLabels } from './labels';
import { moveScene } from './move-scene';
import { PLACEMENTS } from './placement';
import { compactShardsScene, shardsScene } from './scene';
import { shard } from './shard';
import { commentsSpec } from './spec';
import { SHARD_KEYS, type ShardingDisk, type ShardingMessages, type ShardingParams } from './types';

export const sharding: ProtocolModule = {
  protocol: defineProtocol<ShardingMessages, ShardingParams, ShardingDisk>({
    name: 'sharding',
    roles: { app, shard },
    assumes: [...NETWORK_VERBS, 'crash', 'restart'],
    params: {
      comments: 400,
      shards: 3,
      placement: 'modulo',
      shardKey: 'video',
      hotPercent: 60,
      parts: 1,
      fencesOldShard: true,
    },
    configKeys: ['shardCount', 'moves'],
  }),
  specs: { comments: commentsSpec },
  labels: shardingLabels,
  scenes: { shards: shardsScene, 'compact shards': compactShardsScene, move: moveScene },
  // A move that can't finish repeats its export forever.
  playbackTailUs: 1_000_000,
  limitations: [
    'A shard is one server, without replicas.',
    'The app doesn’t retry a comment that is rejected or times out, and gets no comments while it is down.',
    'A video’s rows are copied in one message, and the old shard never deletes them.',
  ],
  choices: { shardKey: SHARD_KEYS, placement: PLACEMENTS },
  minimums: { shards: 1, parts: 1 },
};
