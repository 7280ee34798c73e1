/**
 * The shop and its databases, for a run without end. A log keeps only its latest orders, and each copy carries all
 * of them, so that any copy brings a replica up to date.
 */

import type { Context, NodeId, Role } from '#/engine/sim';
import { ms } from '#/engine/units';
import type { FailoverParams, Primary, Receipt } from '../types';

/** The shop rejects new orders while this many are unconfirmed. */
export const MAX_WAITING = 5;
export const SHOWN_ORDERS = 4;
/** Enough to recognise a repeat, and to tell which of the shown orders a log has. */
const KEPT_IDS = MAX_WAITING + SHOWN_ORDERS;
/** Longer than a round trip, so that no answer to a check arrives during the next one. */
const CHECK_TIMEOUT_US = 250 * ms;
const RESEND_US = 450 * ms;

/** A new primary stamps its log with its epoch at once, so the newer of two logs has the higher epoch or length. */
export type Log = {
  readonly epoch: number;
  readonly primary: string;
  readonly length: number;
  readonly ids: readonly number[];
};
export type Version = Pick<Log, 'epoch' | 'length'>;

/** All unconfirmed orders, oldest first. A database that gets a higher epoch from the shop becomes the primary. */
type Orders = { readonly epoch: number; readonly ids: readonly number[] };

export interface TakeoverMessages {
  order: Orders;
  promote: Orders;
  /** Confirms this order and all earlier ones. */
  saved: Receipt;
  replicate: Log;
  stored: Version;
  probe: null;
  /** `isWaiting`: it is a primary with an order that it may not confirm yet. */
  status: Version & { readonly isWaiting: boolean };
}

export interface TakeoverDisk {
  log: Log;
  primary: Primary;
  /** Only the latest is kept, because no role reads them. */
  receipts: Receipt;
}

type TakeoverContext = Context<TakeoverMessages, FailoverParams, TakeoverDisk>;
type TakeoverRole<State> = Role<State, TakeoverMessages, FailoverParams, TakeoverDisk>;

export const FIRST_LOG: Log = { epoch: 1, primary: 'A', length: 0, ids: [] };

export const compareVersions = (a: Version, b: Version): number => a.epoch - b.epoch || a.length - b.length;

/** Takes an order's ID from an operation ID such as `shop/3`. */
export const getOrderId = (operationId: string): number => Number(operationId.split('/').at(-1));

interface ShopState {
  pending: readonly number[];
  /** The replicas' answers to the check that is running, or null if none is. */
  answers: (Version & { readonly node: NodeId })[] | null;
}

const getPrimary = (ctx: TakeoverContext): Primary =>
  ctx.durable('primary') ?? { node: FIRST_LOG.primary as NodeId, epoch: FIRST_LOG.epoch };

function sendOrders(ctx: TakeoverContext, { pending }: ShopState, kind: 'order' | 'promote'): void {
  const { node, epoch } = getPrimary(ctx);
  ctx.send(node, kind, { epoch, ids: pending });
}

function resetTimeout(ctx: TakeoverContext, state: ShopState): void {
  state.answers = null;
  if (state.pending.length > 0) ctx.after('timeout', ctx.params.replyTimeoutUs);
  else ctx.cancel('timeout');
}

function acceptReceipt(ctx: TakeoverContext, state: ShopState, { id, number, epoch }: Receipt): void {
  const confirmed = state.pending.filter((other) => other <= id);
  // Ignoring earlier epochs fences off a replaced primary.
  if (epoch !== getPrimary(ctx).epoch || confirmed.length === 0) return;
  for (const [index, other] of confirmed.entries())
    ctx.persist('receipts', { id: other, number: number - confirmed.length + index + 1, epoch });
  state.pending = state.pending.slice(confirmed.length);
  resetTimeout(ctx, state);
}

export const shop: TakeoverRole<ShopState> = {
  init: () => ({ pending: [], answers: null }),
  onInvoke(ctx, state, { id }) {
    // A node has one operation at a time, and orders overlap.
    if (state.pending.length >= MAX_WAITING) return ctx.complete(id, 'failed', { as: 'error' });
    ctx.complete(id, 'ok', { as: 'value' });
    state.pending = [...state.pending, getOrderId(id)];
    sendOrders(ctx, state, 'order');
    if (state.pending.length === 1) resetTimeout(ctx, state);
  },
  onMessage(ctx, state, { from, kind, body }) {
    if (kind === 'saved') return acceptReceipt(ctx, state, body);
    if (kind !== 'status' || !state.answers) return;
    state.answers.push({ node: from, epoch: body.epoch, length: body.length });
    if (from !== getPrimary(ctx).node) return;
    sendOrders(ctx, state, 'order');
    resetTimeout(ctx, state);
  },
  onTimer(ctx, state) {
    const answers = state.answers ?? [];
    const [newest] = answers.toSorted((a, b) => compareVersions(b, a));
    if (newest && (answers.length > 1 || !ctx.params.needsAllReplicas)) {
      ctx.persist('primary', { node: newest.node, epoch: getPrimary(ctx).epoch + 1 });
      sendOrders(ctx, state, 'promote');
      return resetTimeout(ctx, state);
    }
    state.answers = [];
    for (const database of ctx.nodes('database')) ctx.send(database, 'probe');
    ctx.after('timeout', CHECK_TIMEOUT_US);
  },
};

interface DatabaseState {
  /** By replica: the newest log whose lag has passed. */
  released: Record<string, Log>;
  /** The longest log that a replica has reported in this epoch. */
  storedLength: number;
}

const getLog = (ctx: TakeoverContext) => ctx.durable('log') ?? FIRST_LOG;
const listReplicas = (ctx: TakeoverContext) => ctx.nodes('database').filter((node) => node !== ctx.self);
const getSafeLength = (ctx: TakeoverContext, { storedLength }: DatabaseState) =>
  ctx.params.replicasToWaitFor === 0 ? getLog(ctx).length : storedLength;

function sendCopy(ctx: TakeoverContext, state: DatabaseState, replica: NodeId, log: Log): void {
  state.released[replica] = log;
  ctx.send(replica, 'replicate', log);
  ctx.after(`resend log to ${replica}`, RESEND_US, { replica, log });
}

/** A new or restarted primary doesn't know what its replicas have, so it sends them its log at once. */
function startReplication(ctx: TakeoverContext): DatabaseState {
  const state: DatabaseState = { released: {}, storedLength: 0 };
  const log = getLog(ctx);
  if (log.primary === ctx.self) for (const replica of listReplicas(ctx)) sendCopy(ctx, state, replica, log);
  return state;
}

function confirmOrders(ctx: TakeoverContext, state: DatabaseState): void {
  const { epoch, length, ids } = getLog(ctx);
  const number = getSafeLength(ctx, state);
  const id = ids.at(number - length - 1);
  if (id !== undefined)
    for (const client of ctx.nodes('shop')) ctx.send(client, 'saved', { id, number, epoch });
}

function saveOrders(ctx: TakeoverContext, state: DatabaseState, { epoch, ids }: Orders): void {
  if (epoch > getLog(ctx).epoch) {
    ctx.persist('log', { ...getLog(ctx), epoch, primary: ctx.self });
    Object.assign(state, startReplication(ctx));
  }
  const old = getLog(ctx);
  if (epoch < old.epoch) return;
  const added = ids.filter((id) => id > (old.ids.at(-1) ?? 0));
  if (added.length > 0) {
    const log = {
      ...old,
      length: old.length + added.length,
      ids: [...old.ids, ...added].slice(-KEPT_IDS),
    };
    ctx.persist('log', log);
    for (const replica of listReplicas(ctx))
      ctx.after(`send #${log.length} to ${replica}`, ctx.params.lagUs, { replica, log });
  }
  // The oldest order may be a repeat whose confirmation was lost.
  const { length, ids: known } = getLog(ctx);
  const oldestNumber = length - known.length + known.indexOf(ids[0] ?? 0) + 1;
  if (oldestNumber <= getSafeLength(ctx, state)) confirmOrders(ctx, state);
}

export const database: TakeoverRole<DatabaseState> = {
  init: () => ({ released: {}, storedLength: 0 }),
  onRecover: startReplication,
  onMessage(ctx, state, { from, kind, body }) {
    const log = getLog(ctx);
    const isPrimary = log.primary === ctx.self;
    if (kind === 'order' || kind === 'promote') saveOrders(ctx, state, body);
    else if (kind === 'probe') {
      const isWaiting = isPrimary && getSafeLength(ctx, state) < log.length;
      ctx.send(from, 'status', { epoch: log.epoch, length: log.length, isWaiting });
    } else if (kind === 'replicate' && body.epoch >= log.epoch) {
      if (compareVersions(body, log) > 0) ctx.persist('log', body);
      ctx.send(from, 'stored', { epoch: body.epoch, length: body.length });
    } else if (kind === 'stored' && isPrimary && body.epoch === log.epoch) {
      if (body.length >= (state.released[from]?.length ?? 0)) ctx.cancel(`resend log to ${from}`);
      if (body.length <= state.storedLength) return;
      state.storedLength = body.length;
      if (ctx.params.replicasToWaitFor > 0) confirmOrders(ctx, state);
    }
  },
  onTimer(ctx, state, { data }) {
    const { replica, log } = data as { replica: NodeId; log: Log };
    const isOutdated = log.length < (state.released[replica]?.length ?? 0);
    if (log.epoch === getLog(ctx).epoch && !isOutdated) sendCopy(ctx, state, replica, log);
  },
};
