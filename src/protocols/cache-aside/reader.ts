/** A web server that shows the price: from the cache, or after a miss from the database. */

import type { Context, Observation, Outcome } from '#/engine/sim';
import type { CacheDisk, CacheMessages, CacheParams, CacheRole } from './types';

export const CACHE_TIMEOUT_US = 500_000;
const QUERY_TIMEOUT_US = 3_000_000;
const RETRY_US = 100_000;
/** Enough to outlast a lease whose holder never sets a price. */
const MAX_GETS = 30;

interface Read {
  readonly id: string;
  /** False for the later visitors of a crowd or stream, whose reads are recorded requests. */
  readonly isOperation: boolean;
  phase: 'get' | 'wait' | 'query' | 'shared';
  gets: number;
  /** What the cache answered. Null if it didn't, and the read then stores nothing. */
  miss: { readonly lease: number | null } | null;
  /** The running read whose answer this read shares. */
  readonly sharedId: string | null;
}

interface ReaderState {
  reads: Read[];
}

type Ctx = Context<CacheMessages, CacheParams, CacheDisk>;
/** The `index`th visitor of the operation `id`, from 1. The first visitor's read is the operation itself. */
type Arrival = { readonly id: string; readonly f: string; readonly index: number };

const getReadId = ({ id, index }: Arrival): string => `${id}.${index}`;

function askCache(ctx: Ctx, read: Read): void {
  read.phase = 'get';
  read.gets++;
  for (const to of ctx.nodes('cache')) ctx.send(to, 'get', { id: read.id });
  ctx.after(`timeout ${read.id}`, CACHE_TIMEOUT_US, read.id);
}

function startRead(ctx: Ctx, state: ReaderState, id: string, isOperation: boolean): void {
  // The whole read is shared, not only its query: a lease vouches only for a query that starts after it.
  const running = ctx.params.coalesces ? state.reads.find(({ phase }) => phase !== 'shared') : undefined;
  const read: Read = { id, isOperation, phase: 'shared', gets: 0, miss: null, sharedId: running?.id ?? null };
  state.reads.push(read);
  if (!running) askCache(ctx, read);
}

function scheduleNextVisitor(ctx: Ctx, { id, f, index }: Arrival): void {
  if (index < ctx.params.crowdSize)
    ctx.after(`visitor ${id}`, ctx.params.crowdGapUs, { id, f, index: index + 1 });
}

function askDatabase(ctx: Ctx, read: Read): void {
  read.phase = 'query';
  for (const to of ctx.nodes('database')) ctx.send(to, 'query', { id: read.id });
  ctx.after(`timeout ${read.id}`, QUERY_TIMEOUT_US, read.id);
}

/** Ends a read, and the reads that share its answer. */
function finish(ctx: Ctx, state: ReaderState, read: Read, outcome: Outcome, observation: Observation): void {
  const finished = state.reads.filter((other) => other === read || other.sharedId === read.id);
  state.reads = state.reads.filter((other) => !finished.includes(other));
  ctx.cancel(`timeout ${read.id}`);
  for (const { id, isOperation } of finished) {
    if (isOperation) ctx.complete(id, outcome, observation);
    else ctx.record({ kind: 'response', id, outcome, observation });
  }
}

export const reader: CacheRole<ReaderState> = {
  init: () => ({ reads: [] }),
  onInvoke(ctx, state, { id, f }) {
    if (f === 'change') return ctx.complete(id, 'failed', { as: 'error', value: 'not a read' });
    startRead(ctx, state, id, true);
    if (f === 'read') return;
    // A crowd arrives at once, so a crash fails the visitors whose turn hasn't come too.
    for (let index = 2; f === 'crowd' && index <= ctx.params.crowdSize; index++)
      ctx.record({ kind: 'request', id: getReadId({ id, f, index }), f: 'read' });
    scheduleNextVisitor(ctx, { id, f, index: 1 });
  },
  onMessage(ctx, state, { kind, body }) {
    const read = state.reads.find(({ id }) => 'id' in body && id === body.id);
    if (read?.phase === 'get') {
      if (kind === 'hit') finish(ctx, state, read, 'ok', { as: 'value', value: body.price });
      else if (kind === 'miss') {
        read.miss = { lease: body.lease };
        askDatabase(ctx, read);
      } else if (kind === 'wait') {
        if (read.gets >= MAX_GETS) return finish(ctx, state, read, 'unknown', { as: 'timeout' });
        read.phase = 'wait';
        ctx.cancel(`timeout ${read.id}`);
        ctx.after(`retry ${read.id}`, RETRY_US, read.id);
      }
    } else if (read?.phase === 'query') {
      if (kind === 'rejected') finish(ctx, state, read, 'failed', { as: 'error', value: 'overloaded' });
      else if (kind === 'row') {
        const { price } = body;
        if (read.miss) for (const to of ctx.nodes('cache')) ctx.send(to, 'set', { price, ...read.miss });
        finish(ctx, state, read, 'ok', { as: 'value', value: price });
      }
    }
  },
  onTimer(ctx, state, { name, data }) {
    if (name.startsWith('visitor')) {
      const arrival = data as Arrival;
      const id = getReadId(arrival);
      if (arrival.f === 'stream') ctx.record({ kind: 'request', id, f: 'read' });
      startRead(ctx, state, id, false);
      return scheduleNextVisitor(ctx, arrival);
    }
    const read = state.reads.find(({ id }) => id === data);
    if (read?.phase === 'wait') askCache(ctx, read);
    else if (read?.phase === 'get') askDatabase(ctx, read);
    else if (read) finish(ctx, state, read, 'unknown', { as: 'timeout' });
  },
};
