/**
 * Leases for an endless series of tables. Every message but a release names its guest's call, and none is resent.
 * All work on a table must end before the next table's begins, so each node remembers only one.
 */

import { type Context, defineProtocol, type Micros, type NodeId, nodeId, type Role } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import { lease } from '..';
import type { LockState } from '../lock-service';
import { shouldReject } from '../storage';
import type { Booking, BookingRequest, LeaseDisk, LeaseParams, Lock } from '../types';

type Call = Omit<BookingRequest, 'via'> & { readonly table: number };
export type Answer = 'yes' | 'taken' | 'refused' | 'lease is over';

export interface TablesMessages {
  request: Call;
  acquire: Call;
  /** All clocks agree, so a server's check of its lease is exact. */
  lock: Call & Lock & { readonly endsAtUs: Micros };
  release: Lock;
  read: Call & Lock;
  table: Call & Lock & { readonly isFree: boolean };
  write: Call & Lock;
  done: Call & Lock;
  rejected: Call & Lock;
  answer: Call & { readonly answer: Answer };
}

export interface TablesDisk extends Pick<LeaseDisk, 'highest lock number'> {
  /** Those of the latest booked table, with the newest booking last. */
  bookings: readonly (Booking & Call)[];
}

/** `freezeUs` is how long A freezes between each check of its lease and its write. */
type TablesParams = LeaseParams & { readonly freezeUs: Micros };
type TablesContext = Context<TablesMessages, TablesParams, TablesDisk>;
type TablesRole<State> = Role<State, TablesMessages, TablesParams, TablesDisk>;

export const HOMES: Readonly<Record<string, string>> = { nora: 'A', bob: 'B' };
export const FREEZE_TIMER = 'freeze';

const WORK_TIMER = 'work on the booking';
const LEASE_TIMER = 'lease';
const LOCK = nodeId('lock');
const STORAGE = nodeId('storage');

const guest: TablesRole<{ call: string | null }> = {
  init: () => ({ call: null }),
  onInvoke(ctx, state, { id, value }) {
    state.call = id;
    ctx.send(nodeId(HOMES[ctx.self] ?? ''), 'request', {
      call: id,
      guest: capitalize(ctx.self),
      client: ctx.self,
      table: Number(value),
    });
    ctx.after('timeout', ctx.params.timeoutUs, id);
  },
  onMessage(ctx, state, { kind, body }) {
    if (kind !== 'answer' || body.call !== state.call) return;
    state.call = null;
    ctx.cancel('timeout');
    const isYes = body.answer === 'yes';
    ctx.complete(body.call, isYes ? 'ok' : 'failed', { as: isYes ? 'value' : 'error', value: body.answer });
  },
  onTimer(ctx, state, { data }) {
    state.call = null;
    ctx.complete(String(data), 'unknown', { as: 'timeout' });
  },
};

interface Job extends Lock {
  readonly request: Call;
  readonly step: 'acquiring' | 'reading' | 'checked' | 'frozen' | 'writing';
  readonly endsAtUs: Micros;
}

export interface TablesServerState {
  job: Job | null;
}

function finishJob(
  ctx: TablesContext,
  state: TablesServerState,
  { request, token }: Job,
  answer: Answer,
): void {
  state.job = null;
  ctx.send(LOCK, 'release', { token });
  ctx.send(request.client, 'answer', { ...request, answer });
}

const server: TablesRole<TablesServerState> = {
  init: () => ({ job: null }),
  onMessage(ctx, state, { kind, body }) {
    const { job } = state;
    if (kind === 'request') {
      // An unfinished job has lost a message, and its guest has given up.
      state.job = { request: body, step: 'acquiring', token: 0, endsAtUs: 0 };
      ctx.send(LOCK, 'acquire', body);
    } else if (!job) {
      // A crash has erased the job.
      if (kind === 'lock') ctx.send(LOCK, 'release', { token: body.token });
    } else if (kind === 'lock') {
      state.job = { ...job, step: 'reading', token: body.token, endsAtUs: body.endsAtUs };
      ctx.send(STORAGE, 'read', { ...job.request, token: body.token });
    } else if (kind !== 'table') finishJob(ctx, state, job, kind === 'done' ? 'yes' : 'refused');
    else if (!body.isFree) finishJob(ctx, state, job, 'taken');
    else if (ctx.now() >= job.endsAtUs) finishJob(ctx, state, job, 'lease is over');
    else {
      state.job = { ...job, step: 'checked' };
      ctx.after(WORK_TIMER, ctx.params.checkToWriteUs);
    }
  },
  onTimer(ctx, state) {
    const { job } = state;
    if (!job) return;
    if (job.step === 'checked' && ctx.self === 'A' && ctx.params.freezeUs > 0) {
      state.job = { ...job, step: 'frozen' };
      return ctx.after(FREEZE_TIMER, ctx.params.freezeUs);
    }
    state.job = { ...job, step: 'writing' };
    ctx.send(STORAGE, 'write', { ...job.request, token: job.token });
  },
};

type QueueState = Omit<LockState, 'queue'> & { queue: { server: NodeId; request: Call }[] };

function grantNext(ctx: TablesContext, state: QueueState): void {
  const next = state.queue.shift();
  state.holder = next?.server ?? null;
  if (!next) return ctx.cancel(LEASE_TIMER);
  state.token++;
  ctx.send(next.server, 'lock', {
    ...next.request,
    token: state.token,
    endsAtUs: ctx.now() + ctx.params.leaseUs,
  });
  ctx.after(LEASE_TIMER, ctx.params.leaseUs);
}

/** It keeps its token in memory, so it must not crash. */
const lockService: TablesRole<QueueState> = {
  init: () => ({ holder: null, token: 0, queue: [] }),
  onMessage(ctx, state, { kind, from, body }) {
    if (kind === 'acquire') {
      state.queue.push({ server: from, request: body });
      if (state.holder === null) grantNext(ctx, state);
    } else if (kind === 'release' && body.token === state.token) grantNext(ctx, state);
  },
  onTimer: grantNext,
};

const storage: TablesRole<null> = {
  init: () => null,
  onMessage(ctx, _state, { kind, from, body }) {
    if (kind !== 'read' && kind !== 'write') return;
    const bookings = (ctx.durable('bookings') ?? []).filter(({ table }) => table === body.table);
    if (shouldReject(ctx, kind, body.token, bookings)) return ctx.send(from, 'rejected', body);
    if (kind === 'read') return ctx.send(from, 'table', { ...body, isFree: bookings.length === 0 });
    ctx.persist('bookings', [...bookings, { ...body, server: from }]);
    ctx.send(from, 'done', body);
  },
};

export const tablesProtocol = defineProtocol<TablesMessages, TablesParams, TablesDisk>({
  name: lease.protocol.name,
  roles: { guest, server, 'lock service': lockService, storage },
  assumes: lease.protocol.assumes,
  params: { ...(lease.protocol.params as unknown as LeaseParams), freezeUs: 0 },
});
