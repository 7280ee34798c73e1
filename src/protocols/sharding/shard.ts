/** A shard writes one comment at a time, and rejects those that don't fit in its queue. */

import type { Role } from '#/engine/sim';
import { second } from '#/engine/units';
import type { ShardingDisk, ShardingMessages, ShardingParams, ShardState } from './types';

export const WRITES_PER_SECOND = 50;
/** Recorded for each comment that finds the queue full. */
export const REJECTION_EFFECT = 'rejection';
export const QUEUE_CAPACITY = 6;
const WRITE_US = second / WRITES_PER_SECOND;

export const shard: Role<ShardState, ShardingMessages, ShardingParams, ShardingDisk> = {
  init: () => ({ queue: [] }),
  onMessage(ctx, { queue }, { from, kind, body }) {
    if (kind === 'comment') {
      if (ctx.durable('fences')?.includes(body.key)) ctx.send(from, 'moved', body);
      else if (queue.length === QUEUE_CAPACITY) {
        ctx.record({ kind: 'effect', name: REJECTION_EFFECT, value: body });
        ctx.send(from, 'rejected', body);
      } else if (queue.push({ from, comment: body }) === 1) ctx.after('write', WRITE_US);
    } else if (kind === 'export') {
      if (ctx.params.fencesOldShard && !ctx.durable('fences')?.includes(body.key))
        ctx.append('fences', body.key);
      const comments = (ctx.durable('comments') ?? []).filter(({ key }) => key === body.key);
      ctx.send(from, 'exported', { ...body, comments });
    } else if (kind === 'import') {
      for (const comment of body.comments) ctx.append('comments', comment);
      ctx.send(from, 'imported', { key: body.key, shard: body.shard });
    }
  },
  onTimer(ctx, { queue }) {
    const next = queue.shift();
    if (!next) return;
    const { from, comment } = next;
    // Checked again at the write, because a comment may have been queued before the fence was set.
    if (ctx.durable('fences')?.includes(comment.key)) ctx.send(from, 'moved', comment);
    else {
      ctx.append('comments', comment);
      ctx.send(from, 'saved', comment);
    }
    if (queue.length > 0) ctx.after('write', WRITE_US);
  },
};
