/**
 * The server role. It fulfils each order, appends it to the ledger (its durable log of fulfilled orders) and
 * confirms it. It can also move to a new address, and deploy support for the renamed address field.
 */

import type { NodeId } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { readAddress } from './address-field';
import { decodeOrder, handleHello, type SessionKeys } from './secure-channel';
import {
  formatOrderId,
  isSameOrder,
  type LedgerEntry,
  type OrderId,
  type OrdersContext,
  type OrdersMessages,
  type OrdersRole,
  type ReadableFields,
  recordEffect,
} from './types';

// Returns whether the order's ID has been saved before. Depending on `deduplication`, IDs are saved never, in
// a separate write before or after the work, or atomically with it. Only the atomic write is safe against
// both crashes and concurrent duplicates.

function isDuplicate(ctx: OrdersContext, order: LedgerEntry): boolean {
  const { deduplication } = ctx.params;
  if (deduplication === 'never') return false;
  const processedOrders = ctx.list(deduplication === 'with the work' ? 'ledger' : 'keys');
  for (let i = 0; i < (processedOrders?.length ?? 0); i++) {
    const item = processedOrders?.[i];
    if (item && isSameOrder(item, order)) return true;
  }
  return false;
}

const saveKey = (ctx: OrdersContext, { from, orderNumber }: OrderId): void =>
  ctx.append('keys', { from, orderNumber });

function saveKeyBeforeWork(ctx: OrdersContext, order: OrderId): void {
  if (ctx.params.deduplication === 'before the work') saveKey(ctx, order);
}

/** Appends to the ledger. A crash can fall between two writes, but not within one. */
function recordWork(ctx: OrdersContext, entry: LedgerEntry): void {
  const { deduplication } = ctx.params;
  // A duplicate may have been in progress at the same time.
  if (deduplication === 'with the work' && isDuplicate(ctx, entry)) return;
  ctx.append('ledger', { ...entry });
  if (deduplication === 'after the work') saveKey(ctx, entry);
}

export interface ServerState {
  /** Null if orders carry no address. */
  readableFields: ReadableFields | null;
  sessionKeys: SessionKeys;
  /** When the server moved, on its monotonic clock, or null. It may stay open for a grace period. */
  movedAtUs: number | null;
  isOpen: boolean;
  /** The number of orders that arrived after closing. */
  misdirected: number;
  /** The number of jobs started, which gives each a unique timer name. */
  jobs: number;
}

type Job = { readonly order: LedgerEntry; readonly to: NodeId };

const sendConfirmation = (ctx: OrdersContext, to: NodeId, { from, orderNumber }: OrderId): void =>
  ctx.send(to, 'confirmation', { from, orderNumber });

/** Returns null if the order fails authentication or cannot be parsed. */
function parseOrder(
  ctx: OrdersContext,
  state: ServerState,
  body: OrdersMessages['order'],
): LedgerEntry | null {
  if (!('bytes' in body)) {
    const { from, orderNumber, amount } = body;
    return { from, orderNumber, amount, ...readAddress(state.readableFields, body) };
  }
  const key = state.sessionKeys[formatOrderId(body)];
  if (key === undefined) {
    ctx.note(`${ctx.self} throws away an order for which it has no session key.`);
    return null;
  }
  const order = decodeOrder(ctx.params, body, key);
  if (order === null) {
    ctx.note(`${ctx.self} throws away an order that somebody has changed.`);
    recordEffect(ctx, 'order discarded', { from: body.from, orderNumber: body.orderNumber });
  }
  return order;
}

function onOrder(
  ctx: OrdersContext,
  state: ServerState,
  sender: NodeId,
  body: OrdersMessages['order'],
): void {
  const order = parseOrder(ctx, state, body);
  if (order === null) return;
  const readsBoth = state.readableFields?.address && state.readableFields.deliverTo;
  if (ctx.params.extendsDualRead && readsBoth && 'address' in body) scheduleDualReadEnd(ctx);
  if (isDuplicate(ctx, order)) {
    if (ctx.params.duplicateReply === 'refusal') rejectMisdirected(ctx, state, sender, order);
    else sendConfirmation(ctx, sender, order);
    return;
  }
  saveKeyBeforeWork(ctx, order);
  const workUs = ctx.params.workUs;
  if (workUs === 0) completeOrder(ctx, { order, to: sender });
  else ctx.after(`bake ${++state.jobs}`, workUs, { order: { ...order }, to: sender });
}

function completeOrder(ctx: OrdersContext, { order, to }: Job): void {
  recordWork(ctx, order);
  sendConfirmation(ctx, to, order);
}

function rejectMisdirected(
  ctx: OrdersContext,
  state: ServerState,
  sender: NodeId,
  { from, orderNumber }: OrderId,
): void {
  state.misdirected++;
  recordEffect(ctx, 'order misdirected', { from, orderNumber });
  ctx.send(sender, 'wrong address', { from, orderNumber });
}

export function setReadableFields(
  ctx: OrdersContext,
  state: ServerState,
  readableFields: ReadableFields,
): void {
  state.readableFields = readableFields;
  ctx.persist('reads', { ...readableFields });
}

export function scheduleDualReadEnd(ctx: OrdersContext): void {
  const { dualReadUs } = ctx.params;
  ctx.persist('dual read ends at', ctx.monotonic() + dualReadUs);
  ctx.after('end dual read', dualReadUs);
}

/** Starts reading the new field name, and keeps reading the old one for `dualReadUs`. */
function deploy(ctx: OrdersContext, state: ServerState): void {
  const dualReadUs = ctx.params.dualReadUs;
  if (state.readableFields?.deliverTo === true) return;
  setReadableFields(ctx, state, { address: dualReadUs > 0, deliverTo: true });
  if (dualReadUs > 0) scheduleDualReadEnd(ctx);
}

function moveOut(ctx: OrdersContext, state: ServerState): void {
  if (state.movedAtUs !== null) return;
  state.movedAtUs = ctx.monotonic();
  ctx.persist('moved at', state.movedAtUs);
  const gracePeriodUs = ctx.params.gracePeriodUs;
  if (gracePeriodUs > 0) ctx.after('close', gracePeriodUs);
  else state.isOpen = false;
}

const createState = (ctx: OrdersContext): ServerState => ({
  readableFields: ctx.params.hasAddressField ? { address: true, deliverTo: false } : null,
  sessionKeys: {},
  movedAtUs: null,
  isOpen: true,
  misdirected: 0,
  jobs: 0,
});

export const server: OrdersRole<ServerState> = {
  init: createState,
  /** Deployments and moves survive a restart, and a dual read or grace period still ends on time. */
  onRecover(ctx, durable): ServerState {
    const initial = createState(ctx);
    const movedAtUs = durable['moved at'] ?? null;
    const readableFields = durable.reads ?? initial.readableFields;
    const dualReadEndUs = durable['dual read ends at'];
    if (dualReadEndUs !== undefined && readableFields?.address)
      ctx.after('end dual read', Math.max(0, dualReadEndUs - ctx.monotonic()));
    const graceLeftUs = movedAtUs === null ? 0 : movedAtUs + ctx.params.gracePeriodUs - ctx.monotonic();
    if (graceLeftUs > 0) ctx.after('close', graceLeftUs);
    return { ...initial, readableFields, movedAtUs, isOpen: movedAtUs === null || graceLeftUs > 0 };
  },
  onInvoke(ctx, state, op) {
    if (op.f === 'deploy') deploy(ctx, state);
    else if (op.f === 'move out') moveOut(ctx, state);
    ctx.complete(op.id, 'ok', { as: 'value', value: null });
  },
  onMessage(ctx, state, { from, kind, body }) {
    if (kind === 'hello') return handleHello(ctx, state.sessionKeys, from, body);
    if (kind !== 'order') return;
    if (state.isOpen) onOrder(ctx, state, from, body);
    else rejectMisdirected(ctx, state, from, body);
  },
  onTimer(ctx, state, timer) {
    if (timer.name === 'close') state.isOpen = false;
    else if (timer.name === 'end dual read')
      setReadableFields(ctx, state, { address: false, deliverTo: true });
    else completeOrder(ctx, timer.data as Job);
  },
  describe(state: ServerState, durable) {
    const ledger = durable.ledger ?? [];
    const total = ledger.reduce((sum, { amount }) => sum + amount, 0);
    const amountLabel = formatCount(total, 'pizza');
    const { isOpen, misdirected, readableFields } = state;
    const undeliverableCount = ledger.filter(({ to }) => to === null).length;
    const fieldNames =
      readableFields && (['address', 'deliverTo'] as const).filter((name) => readableFields[name]);
    let label = amountLabel;
    if (!isOpen) label = formatCount(misdirected, 'wrong order');
    else if (undeliverableCount > 0) label = formatCount(undeliverableCount, 'lost pizza');
    return {
      label,
      facts: [
        { name: 'baked', value: amountLabel },
        ...(fieldNames ? [{ name: 'reads', value: fieldNames.join(', ') }] : []),
        ...(isOpen ? [] : [{ name: 'wrong orders', value: String(misdirected) }]),
      ],
    };
  },
};
