/** An app and its shards, for endless comments and page views. No key moves, and a shard keeps only its latest row. */

import type { Context, NodeId, Role } from '#/engine/sim';
import { second } from '#/engine/units';
import { QUEUE_CAPACITY, WRITES_PER_SECOND } from '../shard';
import { isViral } from '../traffic';
import type { Comment, ShardingParams, ShardState } from '../types';
import { placeOnRing } from './ring';

/** Longer than a round trip and a full queue together. */
export const TIMEOUT_US = 175_000;
/** Users have the IDs from 1. They comment in turn, and each shard owns a third of them. */
export const USER_COUNT = 12;
const WRITE_US = second / WRITES_PER_SECOND;

/** A `read` asks a shard for its comments on a video, which `rows` stands for. */
export type PageMessages = Record<'comment' | 'saved' | 'rejected' | 'read' | 'rows', Comment>;
export type PageDisk = { comments: Comment };
type PageRole<State> = Role<State, PageMessages, ShardingParams, PageDisk>;
type PageContext = Context<PageMessages, ShardingParams, PageDisk>;

interface AppState {
  /** The requests that wait for answers, and for how many. */
  open: { readonly id: number; missingCount: number }[];
  commentCount: number;
  viralCount: number;
}

/** Returns the counter of an operation's id, which is the ID in its messages. */
export const getRequestId = (op: string): number => Number(op.split('/')[1]);

/** Returns the shards that can have comments on a video, one for each part of its key. */
function listShards(ctx: PageContext, video: number): readonly NodeId[] {
  const { shardKey, parts } = ctx.params;
  if (shardKey === 'user') return ctx.nodes('shard');
  const length = isViral(video) ? parts : 1;
  return Array.from({ length }, (_, part) => ctx.nodes('shard')[placeOnRing(video + part)] ?? []).flat();
}

function pickShard(ctx: PageContext, state: AppState, video: number): readonly NodeId[] {
  const shards = listShards(ctx, video);
  const turn =
    ctx.params.shardKey === 'user' ? placeOnRing((state.commentCount++ % USER_COUNT) + 1) : state.viralCount;
  if (isViral(video)) state.viralCount++;
  return shards.filter((_, index) => index === turn % shards.length);
}

const app: PageRole<AppState> = {
  init: () => ({ open: [], commentCount: 0, viralCount: 0 }),
  onInvoke(ctx, state, { id: op, f, value }) {
    // A node has one operation at a time, and requests overlap.
    ctx.complete(op, 'ok', { as: 'value' });
    const [id, key] = [getRequestId(op), Number(value)];
    const isComment = f === 'write';
    const shards = isComment ? pickShard(ctx, state, key) : listShards(ctx, key);
    state.open.push({ id, missingCount: shards.length });
    ctx.after(`timeout ${id}`, TIMEOUT_US, id);
    for (const shard of shards) {
      if (isComment) ctx.record({ kind: 'request', id, f: 'comment', value: { key, shard } });
      ctx.send(shard, isComment ? 'comment' : 'read', { id, key });
    }
  },
  onMessage(ctx, state, { kind, body: { id } }) {
    const request = state.open.find((other) => other.id === id);
    if (!request || --request.missingCount > 0) return;
    state.open = state.open.filter((other) => other !== request);
    ctx.cancel(`timeout ${id}`);
    if (kind === 'saved') ctx.record({ kind: 'response', id, outcome: 'ok', observation: { as: 'value' } });
    if (kind === 'rejected')
      ctx.record({ kind: 'response', id, outcome: 'failed', observation: { as: 'error' } });
  },
  onTimer(_ctx, state, { data }) {
    state.open = state.open.filter(({ id }) => id !== data);
  },
};

const shard: PageRole<ShardState> = {
  init: () => ({ queue: [] }),
  onMessage(ctx, { queue }, { from, kind, body }) {
    if (kind === 'read') ctx.send(from, 'rows', body);
    else if (queue.length === QUEUE_CAPACITY) ctx.send(from, 'rejected', body);
    else if (queue.push({ from, comment: body }) === 1) ctx.after('write', WRITE_US);
  },
  onTimer(ctx, { queue }) {
    const next = queue.shift();
    if (!next) return;
    ctx.persist('comments', next.comment);
    ctx.send(next.from, 'saved', next.comment);
    if (queue.length > 0) ctx.after('write', WRITE_US);
  },
};

export const roles = { app, shard };
