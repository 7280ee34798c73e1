/** The only client, which also manages failovers. It places orders, and replaces a primary that is silent. */

import type { NodeId } from '#/engine/sim';
import { second } from '#/engine/units';
import type {
  DatabaseStatus,
  FailoverContext,
  FailoverParams,
  FailoverRole,
  Primary,
  Receipt,
} from './types';

export interface ShopState {
  /** The IDs of unconfirmed orders. */
  pending: number[];
  /** The answers to the current probe by database, or null if no probe is running. */
  statuses: Record<string, DatabaseStatus> | null;
}

const ORDERING_SECONDS = 1;
/** Keeps orders off round times, at which a scripted fault would coincide with them. */
const FIRST_ORDER_US = 3_000;
const PROBE_TIMEOUT_US = 200_000;

export const getOrderCount = ({ ordersPerSecond }: FailoverParams) => ordersPerSecond * ORDERING_SECONDS;

const getPrimary = (ctx: FailoverContext): Primary =>
  ctx.durable('primary') ?? { node: ctx.nodes('database')[0] as NodeId, epoch: 1 };

function sendOrders(ctx: FailoverContext, ids: readonly number[]): void {
  const { node, epoch } = getPrimary(ctx);
  ctx.send(node, 'order', { epoch, ids: [...ids] });
}

/** Ends any probe, and gives the primary a new timeout for the pending orders. */
function resetTimeout(ctx: FailoverContext, state: ShopState): void {
  state.statuses = null;
  if (state.pending.length > 0) ctx.after('timeout', ctx.params.replyTimeoutUs);
  else ctx.cancel('timeout');
}

function placeOrder(ctx: FailoverContext, state: ShopState): void {
  const id = (ctx.durable('orders placed') ?? 0) + 1;
  if (id > getOrderCount(ctx.params)) return;
  ctx.persist('orders placed', id);
  ctx.record({ kind: 'request', id, f: 'order' });
  state.pending.push(id);
  sendOrders(ctx, [id]);
  if (state.pending.length === 1) resetTimeout(ctx, state);
  // Rounding the times rather than the interval keeps the rate exact.
  const getTimeUs = (count: number) => Math.round((count * second) / ctx.params.ordersPerSecond);
  if (id < getOrderCount(ctx.params)) ctx.after('next order', getTimeUs(id) - getTimeUs(id - 1));
}

function acceptReceipt(ctx: FailoverContext, state: ShopState, receipt: Receipt): void {
  const { id, number, epoch } = receipt;
  // Ignoring earlier epochs fences off a replaced primary.
  if (epoch !== getPrimary(ctx).epoch || !state.pending.includes(id)) return;
  state.pending = state.pending.filter((other) => other !== id);
  ctx.append('receipts', receipt);
  ctx.record({ kind: 'response', id, outcome: 'ok', observation: { as: 'value', value: number } });
  resetTimeout(ctx, state);
}

/** Returns the database to promote, or undefined if too few have answered. */
function choosePrimary(ctx: FailoverContext, statuses: Record<string, DatabaseStatus>): NodeId | undefined {
  const databases = ctx.nodes('database');
  const isMissing = (node: NodeId) => node !== getPrimary(ctx).node && !statuses[node];
  if (ctx.params.needsAllReplicas && databases.some(isMissing)) return undefined;
  const candidates = databases.flatMap((node) => (statuses[node] ? [{ node, ...statuses[node] }] : []));
  if (ctx.params.promotion === 'last listed') return candidates.at(-1)?.node;
  return candidates.sort((a, b) => b.lastEpoch - a.lastEpoch || b.length - a.length)[0]?.node;
}

/** The first timeout starts a probe. Later ones promote a database, or else repeat the probe. */
function handleTimeout(ctx: FailoverContext, state: ShopState): void {
  const node = state.statuses && choosePrimary(ctx, state.statuses);
  if (node) {
    const epoch = getPrimary(ctx).epoch + 1;
    ctx.persist('primary', { node, epoch });
    ctx.send(node, 'promote', { epoch });
    sendOrders(ctx, state.pending);
    return resetTimeout(ctx, state);
  }
  if (!state.statuses) ctx.persist('probe round', (ctx.durable('probe round') ?? 0) + 1);
  state.statuses ??= {};
  const round = ctx.durable('probe round') ?? 0;
  for (const database of ctx.nodes('database')) ctx.send(database, 'probe', { round });
  ctx.after('timeout', PROBE_TIMEOUT_US);
}

export const shop: FailoverRole<ShopState> = {
  init(ctx) {
    ctx.after('next order', FIRST_ORDER_US);
    return { pending: [], statuses: null };
  },
  onMessage(ctx, state, { from, kind, body }) {
    if (kind === 'saved') for (const receipt of body.receipts) acceptReceipt(ctx, state, receipt);
    if (kind !== 'status' || !state.statuses || body.round !== ctx.durable('probe round')) return;
    state.statuses[from] = body;
    if (body.primaryEpoch !== getPrimary(ctx).epoch) return;
    // The primary is alive, but an order or its confirmation may have been lost.
    sendOrders(ctx, state.pending);
    resetTimeout(ctx, state);
  },
  onTimer: (ctx, state, { name }) =>
    name === 'timeout' ? handleTimeout(ctx, state) : placeOrder(ctx, state),
  describe: ({ pending, statuses }, { receipts = [] }) => ({
    label: statuses ? 'checking the primary' : `${pending.length} waiting`,
    facts: [{ name: 'receipts', value: String(receipts.length) }],
  }),
};
