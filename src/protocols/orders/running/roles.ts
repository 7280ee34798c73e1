/** An app and a server for a run without end: their memory and their disks are bounded. */

import type { Context, Role } from '#/engine/sim';
import { getTimeoutTimerName, shouldRetry } from '../app';
import type { OrdersParams } from '../params';
import { type LedgerEntry, type OrderId, type OrderStatus, SERVER_ROLE } from '../types';

/** The app takes no new order while it waits for this many answers. */
export const MAX_PENDING = 4;
/** No try is still under way or in progress this many orders after its own order has ended. */
const KEY_LAG_ORDERS = 5;

export type StreamParams = OrdersParams & {
  /** The server refuses new orders. */
  readonly isClosed: boolean;
  /** The server saves a refusal with its key too, and checks the key before it checks whether it is closed. */
  readonly savesAnswers: boolean;
};

export type TryId = OrderId & { readonly attempt: number };
/** The server may forget the keys below `oldest`. `isOnlyTry` only names the message in a drawing. */
type Request = TryId & { readonly oldest: number; readonly isOnlyTry: boolean };
/** `isRepeat`: the server has recognised the key. */
type Reply = TryId & { readonly isRepeat: boolean };

export interface StreamMessages {
  order: Request;
  confirmation: Reply;
  'wrong address': Reply;
}

export interface StreamDisk {
  /** Only the latest entry is kept, because no role reads it. */
  ledger: LedgerEntry & TryId;
  /** The last is the one that was just saved. */
  keys: readonly (TryId & { readonly isRefused: boolean })[];
}

type StreamContext = Context<StreamMessages, StreamParams, StreamDisk>;
type StreamRole<State> = Role<State, StreamMessages, StreamParams, StreamDisk>;

interface AppState {
  /** The orders without an answer, oldest first. */
  pending: readonly OrderId[];
  /** The lowest pending number at each of the latest orders. */
  oldest: readonly number[];
}

/** Returns the number in an operation's id, as in `client/12`. */
export const getOrderNumber = (op: string): number => Number(op.split('/')[1]);

function sendTry(ctx: StreamContext, state: AppState, id: TryId): void {
  const request = { ...id, oldest: state.oldest[0] ?? 0, isOnlyTry: ctx.params.sends === 'once' };
  for (const node of ctx.nodes(SERVER_ROLE)) ctx.send(node, 'order', request);
  ctx.after(getTimeoutTimerName(id.orderNumber), ctx.params.timeoutUs, id);
}

function endOrder(
  ctx: StreamContext,
  state: AppState,
  { from, orderNumber }: OrderId,
  status: OrderStatus,
): void {
  if (!state.pending.some((other) => other.orderNumber === orderNumber)) return;
  state.pending = state.pending.filter((other) => other.orderNumber !== orderNumber);
  ctx.cancel(getTimeoutTimerName(orderNumber));
  ctx.record({ kind: 'effect', name: 'status changed', value: { from, orderNumber, status } });
}

/** It ignores an answer that comes after it has given up. */
export const app: StreamRole<AppState> = {
  init: () => ({ pending: [], oldest: [] }),
  onInvoke(ctx, state, { id }) {
    const order = { from: ctx.self, orderNumber: getOrderNumber(id) };
    if (state.pending.length >= MAX_PENDING)
      return ctx.complete(id, 'failed', { as: 'error', value: 'full' });
    // A node has one operation at a time, and orders overlap.
    ctx.complete(id, 'ok', { as: 'value' });
    ctx.record({ kind: 'effect', name: 'order placed', value: { ...order, amount: 1 } });
    state.pending = [...state.pending, order];
    state.oldest = [...state.oldest.slice(1 - KEY_LAG_ORDERS), (state.pending[0] ?? order).orderNumber];
    sendTry(ctx, state, { ...order, attempt: 1 });
  },
  onMessage: (ctx, state, { kind, body }) =>
    endOrder(ctx, state, body, kind === 'confirmation' ? 'confirmed' : 'wrong-address'),
  onTimer(ctx, state, { data }) {
    const id = data as TryId;
    if (shouldRetry(ctx.params, id.attempt)) sendTry(ctx, state, { ...id, attempt: id.attempt + 1 });
    else endOrder(ctx, state, id, 'timed-out');
  },
};

interface ServerState {
  /** The tries of open transactions. A unique index makes a repeat wait for the first try with its key. */
  uncommitted: readonly Request[];
}

const getTryId = ({ from, orderNumber, attempt }: TryId): TryId => ({ from, orderNumber, attempt });

const saveWork = (ctx: StreamContext, request: Request): void =>
  ctx.persist('ledger', { ...getTryId(request), amount: 1 });

function saveKey(ctx: StreamContext, request: Request, isRefused = false): void {
  const keys = (ctx.durable('keys') ?? []).filter(({ orderNumber }) => orderNumber >= request.oldest);
  ctx.persist('keys', [...keys, { ...getTryId(request), isRefused }]);
}

const sendReply = (ctx: StreamContext, request: Request, isRepeat: boolean, isRefused = false): void =>
  ctx.send(request.from, isRefused ? 'wrong address' : 'confirmation', { ...getTryId(request), isRepeat });

/** Makes the second of two writes, or else the only one, and confirms. */
function finishWork(ctx: StreamContext, state: ServerState, request: Request): void {
  const { deduplication } = ctx.params;
  ctx.atomically(() => {
    if (deduplication !== 'after the work') saveWork(ctx, request);
    if (deduplication === 'after the work' || deduplication === 'with the work') saveKey(ctx, request);
  });
  sendReply(ctx, request, false);
  const sameKey = state.uncommitted.filter(({ orderNumber }) => orderNumber === request.orderNumber);
  for (const repeat of sameKey.slice(1)) sendReply(ctx, repeat, true);
  state.uncommitted = state.uncommitted.filter((other) => !sameKey.includes(other));
}

function startWork(ctx: StreamContext, state: ServerState, request: Request): void {
  const { deduplication, workUs } = ctx.params;
  if (deduplication === 'after the work') saveWork(ctx, request);
  else if (deduplication === 'before the work') saveKey(ctx, request);
  else if (deduplication === 'with the work') {
    const isWaiting = state.uncommitted.some(({ orderNumber }) => orderNumber === request.orderNumber);
    state.uncommitted = [...state.uncommitted, request];
    if (isWaiting) return;
  }
  if (workUs === 0) finishWork(ctx, state, request);
  else ctx.after(`bake ${request.orderNumber} ${request.attempt}`, workUs, request);
}

/** With two writes, the first takes effect at once, and the second after `workUs`. So does a commit. */
export const server: StreamRole<ServerState> = {
  init: () => ({ uncommitted: [] }),
  onRecover: () => ({ uncommitted: [] }),
  onMessage(ctx, state, { kind, body }) {
    if (kind !== 'order') return;
    const { isClosed, savesAnswers } = ctx.params;
    const key = ctx.durable('keys')?.find(({ orderNumber }) => orderNumber === body.orderNumber);
    if (key && (savesAnswers || !isClosed)) return sendReply(ctx, body, true, key.isRefused);
    if (!isClosed) return startWork(ctx, state, body);
    if (savesAnswers) saveKey(ctx, body, true);
    sendReply(ctx, body, false, true);
  },
  onTimer: (ctx, state, { data }) => finishWork(ctx, state, data as Request),
};
