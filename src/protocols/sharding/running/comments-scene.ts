/** The app's rule, and the comments in each shard's queue. */

import type { Mark, SceneRun } from '#/engine/contracts';
import { asMessage, getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { NodeView } from '#/engine/sim';
import { QUEUE_CAPACITY } from '../shard';
import { isViral } from '../traffic';
import type { ShardingParams, ShardState } from '../types';
import { formatVideo, getLetter } from './explain-request';
import type { PageMessages } from './roles';

function drawApp({ view, at }: SceneRun): Mark[] {
  const node = 'app';
  const { shardKey, shards, parts } = getRunParams<ShardingParams>(view);
  const split: Mark[] = parts > 1 ? [{ type: 'text', at: at(node, 0, 42), text: '★: B or C', size: 14 }] : [];
  return [
    { type: 'text', node, at: at(node, 0, -10), text: 'App', size: 16 },
    { type: 'text', node, at: at(node, 0, 11), text: `${shardKey} % ${shards}`, size: 14, isLight: true },
    ...split,
  ];
}

function drawShard({ at }: SceneRun, shard: NodeView): Mark[] {
  const node = shard.id;
  const queue = getNodeState<ShardState>(shard)?.queue ?? [];
  const slots = Array.from({ length: QUEUE_CAPACITY }, (_, index): Mark => {
    const key = queue[index]?.comment.key;
    const slot = {
      type: 'token',
      node,
      at: at(node, 23 * index - 54, 0),
      width: 21,
      height: 22,
      size: 14,
      alt: '',
    } as const;
    if (key === undefined) return { ...slot, look: 'ghost', tone: 'plain' };
    return { ...slot, text: formatVideo(key), look: 'tint', tone: isViral(key) ? 'waiting' : 'stored' };
  });
  const name = getLetter(node);
  return [
    { type: 'body', node, tone: queue.length === QUEUE_CAPACITY ? 'waiting' : 'plain' },
    {
      type: 'text',
      node,
      at: at(node, -77, 0),
      text: name,
      size: 16,
      alt: `${queue.length} comments queued`,
    },
    ...slots,
  ];
}

export const commentsScene: RunningSystem['scene'] = {
  size: [380, 176],
  place: () => ({
    app: { at: [40, 80], shape: 'box', size: [74, 56] },
    shard0: { at: [264, 20], shape: 'box', size: [180, 32] },
    shard1: { at: [264, 80], shape: 'box', size: [180, 32] },
    shard2: { at: [264, 140], shape: 'box', size: [180, 32] },
  }),
  draw: (_facts, run) => [
    ...drawApp(run),
    ...getRoleNodes(run.view, 'shard').flatMap((shard) => drawShard(run, shard)),
  ],
  drawMessage(message) {
    const { kind, body } = asMessage<PageMessages>(message);
    switch (kind) {
      case 'comment':
        return isViral(body.key) ? { glyph: 'star', size: 16 } : { tone: 'stored' };
      case 'read':
        return { glyph: 'browser', size: 16 };
      case 'rejected':
        return { tone: 'failed' };
      case 'saved':
      case 'rows':
        return null;
    }
  },
};
