/** The app sends each comment to its shard. To add a shard, it moves the keys one after another. */

import {
  type Context,
  type NodeId,
  type Observation,
  type Outcome,
  type Role,
  SimulationError,
} from '#/engine/sim';
import { second } from '#/engine/units';
import { placeKey } from './placement';
import { COMMENTS_PER_SECOND, getOtherKey, getVideoKey, listKeys, VIRAL_VIDEO } from './traffic';
import type { Comment, KeyOwner, ShardingDisk, ShardingMessages, ShardingParams } from './types';

const INTERVAL_US = second / COMMENTS_PER_SECOND;
export const TIMEOUT_US = 1_000_000;
const RETRY_US = 100_000;
const MOVE_RETRY_US = 600_000;
const DONE = { as: 'value', value: 'done' } as const;

type AppContext = Context<ShardingMessages, ShardingParams, ShardingDisk>;

interface AppState {
  /** The IDs of the comments that wait for an answer. */
  open: number[];
  /** The result of the last `look-up`, which may be out of date. */
  lookedUp: NodeId | null;
  /** The `copy` operation that is under way, and the entry that `switch` writes once it has ended. */
  copyOp: string | null;
  copied: KeyOwner | null;
}

/** Returns the shard at an index. A negative index counts from the end. */
function getShard(ctx: AppContext, index: number): NodeId {
  const shard = ctx.nodes('shard').at(index);
  if (!shard) throw new SimulationError(`There is no shard ${index}. Lower the number of shards.`);
  return shard;
}

const getOwner = (ctx: AppContext, key: number): NodeId =>
  ctx.durable('moves')?.findLast((move) => move.key === key)?.shard ??
  getShard(ctx, placeKey(key, ctx.params.shards, ctx.params.placement));

/** Returns the first key that isn't where it belongs since a shard was added. */
function findNextMove(ctx: AppContext): KeyOwner | undefined {
  const shardCount = ctx.durable('shardCount');
  if (shardCount === undefined) return undefined;
  return listKeys(ctx.params)
    .map((key) => ({ key, shard: getShard(ctx, placeKey(key, shardCount, ctx.params.placement)) }))
    .find(({ key, shard }) => shard !== getOwner(ctx, key));
}

/** Asks the old shard for the next key's rows, and again until they have been copied. */
function startNextMove(ctx: AppContext): void {
  const move = findNextMove(ctx);
  if (!move) return ctx.cancel('move');
  ctx.send(getOwner(ctx, move.key), 'export', move);
  ctx.after('move', MOVE_RETRY_US);
}

function onImported(ctx: AppContext, state: AppState, move: KeyOwner): void {
  if (state.copyOp !== null) {
    ctx.cancel('copy');
    ctx.complete(state.copyOp, 'ok', DONE);
    Object.assign(state, { copyOp: null, copied: move });
  } else if (findNextMove(ctx)?.key === move.key) {
    ctx.append('moves', move);
    startNextMove(ctx);
  }
}

function sendComment(ctx: AppContext, state: AppState, comment: Comment, shard: NodeId): void {
  const { id, key } = comment;
  state.open.push(id);
  ctx.record({ kind: 'request', id, f: 'comment', value: { key, shard } });
  ctx.after(`timeout ${id}`, TIMEOUT_US, id);
  ctx.send(shard, 'comment', comment);
}

function endComment(
  ctx: AppContext,
  state: AppState,
  id: number,
  outcome: Outcome,
  observation: Observation,
): void {
  if (!state.open.includes(id)) return;
  state.open = state.open.filter((other) => other !== id);
  ctx.cancel(`timeout ${id}`);
  ctx.record({ kind: 'response', id, outcome, observation });
}

export const app: Role<AppState, ShardingMessages, ShardingParams, ShardingDisk> = {
  init(ctx) {
    // IDs follow the clock, so that a restart reuses none.
    const id = ctx.now() === 0 ? 0 : Math.floor(ctx.now() / INTERVAL_US) + 1;
    if (id < ctx.params.comments) ctx.after('next', (id + 0.5) * INTERVAL_US - ctx.now(), id);
    startNextMove(ctx);
    return { open: [], lookedUp: null, copyOp: null, copied: null };
  },
  /** Apart from `add-shard`, the operations are the single steps of a write and of a move of the viral video. */
  onInvoke(ctx, state, { id, f, value }) {
    const owner = getOwner(ctx, VIRAL_VIDEO);
    if (f === 'copy') {
      state.copyOp = id;
      ctx.after('copy', TIMEOUT_US, id);
      ctx.send(owner, 'export', { key: VIRAL_VIDEO, shard: getShard(ctx, -1) });
      return;
    }
    if (f === 'add-shard') {
      ctx.persist('shardCount', Math.min(ctx.params.shards + 1, ctx.nodes('shard').length));
      startNextMove(ctx);
    } else if (f === 'switch') {
      if (!state.copied) return ctx.complete(id, 'failed', { as: 'error', value: 'not copied' });
      ctx.append('moves', state.copied);
    } else if (f === 'look-up') state.lookedUp = owner;
    else {
      // By default negative, and so different from the IDs of the steady traffic.
      const commentId = typeof value === 'number' ? value : -1 - ctx.now();
      sendComment(ctx, state, { id: commentId, key: VIRAL_VIDEO }, state.lookedUp ?? owner);
    }
    ctx.complete(id, 'ok', DONE);
  },
  onMessage(ctx, state, { kind, body }) {
    if (kind === 'saved') endComment(ctx, state, body.id, 'ok', { as: 'value', value: 'saved' });
    else if (kind === 'rejected')
      endComment(ctx, state, body.id, 'failed', { as: 'error', value: 'overloaded' });
    else if (kind === 'moved') ctx.after(`retry ${body.id}`, RETRY_US, body);
    else if (kind === 'exported') ctx.send(body.shard, 'import', body);
    else if (kind === 'imported') onImported(ctx, state, body);
  },
  onTimer(ctx, state, { name, data }) {
    if (name === 'move') startNextMove(ctx);
    else if (name === 'copy') {
      state.copyOp = null;
      ctx.complete(String(data), 'unknown', { as: 'timeout' });
    } else if (name === 'next') {
      const { shardKey, shards, placement, comments } = ctx.params;
      const id = Number(data);
      const key = getVideoKey(id, ctx.params);
      const shard =
        shardKey === 'video'
          ? getOwner(ctx, key)
          : getShard(ctx, placeKey(getOtherKey(id, shardKey), shards, placement));
      sendComment(ctx, state, { id, key }, shard);
      if (id + 1 < comments) ctx.after('next', INTERVAL_US, id + 1);
    } else if (name.startsWith('timeout')) endComment(ctx, state, Number(data), 'unknown', { as: 'timeout' });
    else {
      const comment = data as Comment;
      if (state.open.includes(comment.id)) ctx.send(getOwner(ctx, comment.key), 'comment', comment);
    }
  },
};
