/**
 * The kitchen role. It bakes each order, appends it to the ledger and confirms it. It can also move, and
 * deploy the new field name.
 */

import type { NodeId } from '#/sim';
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
} from './types';

// Deduplication by order number. The kitchen saves the number never, in a separate write before or after the
// work, or atomically with the work. Only the last option leaves no window for a crash or a duplicate.

function isDuplicate(ctx: OrdersContext, order: OrderId): boolean {
  const { memory } = ctx.params;
  if (memory === 'never') return false;
  const list = ctx.list(memory === 'with the work' ? 'ledger' : 'numbers');
  for (let i = 0; i < (list?.length ?? 0); i++) {
    const item = list?.[i];
    if (item && isSameOrder(item, order)) return true;
  }
  return false;
}

const saveKey = (ctx: OrdersContext, { from, n }: OrderId): void => ctx.append('numbers', { from, n });

function saveKeyBeforeWork(ctx: OrdersContext, order: OrderId): void {
  if (ctx.params.memory === 'before the work') saveKey(ctx, order);
}

/** Appends to the ledger. A crash can fall between two writes, but not within one. */
function recordWork(ctx: OrdersContext, entry: LedgerEntry): void {
  const { memory } = ctx.params;
  // A duplicate may have been in progress at the same time.
  if (memory === 'with the work' && isDuplicate(ctx, entry)) return;
  ctx.append('ledger', { ...entry });
  if (memory === 'after the work') saveKey(ctx, entry);
}

export interface KitchenState {
  /** Null if orders carry no address. */
  readableFields: ReadableFields | null;
  sessionKeys: SessionKeys;
  /** When the kitchen moved, on its monotonic clock, or null. It may stay open for a grace period. */
  movedAtUs: number | null;
  isOpen: boolean;
  /** Orders that arrived after closing, and the time from the move to the last of them. */
  misdirected: number;
  lastMisdirectedUs: number;
  jobs: number;
}

type Job = { readonly order: LedgerEntry; readonly to: NodeId };

const confirm = (ctx: OrdersContext, to: NodeId, { from, n }: OrderId): void =>
  ctx.send(to, 'confirmation', { from, n });

/** Returns null if the order fails authentication or cannot be parsed. */
function parseOrder(
  ctx: OrdersContext,
  state: KitchenState,
  body: OrdersMessages['order'],
): LedgerEntry | null {
  if (!('bytes' in body)) {
    const { from, n, amount } = body;
    return { from, n, amount, ...readAddress(state.readableFields, body) };
  }
  const key = state.sessionKeys[formatOrderId(body)];
  const order = key === undefined ? null : decodeOrder(ctx.params, body, key);
  if (order === null) ctx.note(`${ctx.self} throws away an order that somebody has changed.`);
  return order;
}

function onOrder(
  ctx: OrdersContext,
  state: KitchenState,
  sender: NodeId,
  body: OrdersMessages['order'],
): void {
  const order = parseOrder(ctx, state, body);
  if (order === null) return;
  if (isDuplicate(ctx, order)) return confirm(ctx, sender, order);
  saveKeyBeforeWork(ctx, order);
  const workUs = ctx.params.workUs;
  if (workUs === 0) completeOrder(ctx, { order, to: sender });
  else ctx.after(`bake ${++state.jobs}`, workUs, { order: { ...order }, to: sender });
}

function completeOrder(ctx: OrdersContext, { order, to }: Job): void {
  recordWork(ctx, order);
  confirm(ctx, to, order);
}

function rejectMisdirected(
  ctx: OrdersContext,
  state: KitchenState,
  sender: NodeId,
  { from, n }: OrderId,
): void {
  state.misdirected++;
  state.lastMisdirectedUs = ctx.monotonic() - (state.movedAtUs ?? 0);
  ctx.send(sender, 'wrong address', { from, n });
}

function setReadableFields(ctx: OrdersContext, state: KitchenState, readableFields: ReadableFields): void {
  state.readableFields = readableFields;
  ctx.persist('reads', { ...readableFields });
}

/** Starts reading the new field name, and keeps reading the old one for `readsBothUs`. */
function deploy(ctx: OrdersContext, state: KitchenState): void {
  const readsBothUs = ctx.params.readsBothUs;
  if (state.readableFields?.deliverTo === true) return;
  setReadableFields(ctx, state, { address: readsBothUs > 0, deliverTo: true });
  if (readsBothUs > 0) ctx.after('drop the old name', readsBothUs);
}

function moveOut(ctx: OrdersContext, state: KitchenState): void {
  if (state.movedAtUs !== null) return;
  state.movedAtUs = ctx.monotonic();
  ctx.persist('moved at', state.movedAtUs);
  const staysOpenUs = ctx.params.staysOpenUs;
  if (staysOpenUs > 0) ctx.after('close', staysOpenUs);
  else state.isOpen = false;
}

const createState = (ctx: OrdersContext): KitchenState => ({
  readableFields: ctx.params.addressed ? { address: true, deliverTo: false } : null,
  sessionKeys: {},
  movedAtUs: null,
  isOpen: true,
  misdirected: 0,
  lastMisdirectedUs: 0,
  jobs: 0,
});

export const kitchen: OrdersRole<KitchenState> = {
  init: createState,
  /** Deployments and moves survive a restart. */
  onRecover(ctx, durable): KitchenState {
    const initial = createState(ctx);
    const movedAtUs = durable['moved at'] ?? null;
    const readableFields = durable.reads ?? initial.readableFields;
    return { ...initial, readableFields, movedAtUs, isOpen: movedAtUs === null };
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
    else if (timer.name === 'drop the old name')
      setReadableFields(ctx, state, { address: false, deliverTo: true });
    else completeOrder(ctx, timer.data as Job);
  },
  describe(state: KitchenState, durable) {
    const baked = durable.ledger ?? [];
    const pizzas = baked.reduce((sum, { amount }) => sum + amount, 0);
    const pizzasLabel = pizzas === 1 ? '1 pizza' : `${pizzas} pizzas`;
    const { isOpen, misdirected, readableFields } = state;
    const undeliverable = baked.filter(({ to }) => to === null).length;
    const names =
      readableFields && (['address', 'deliverTo'] as const).filter((name) => readableFields[name]);
    return {
      label: !isOpen
        ? `${misdirected} wrong ${misdirected === 1 ? 'order' : 'orders'}`
        : undeliverable > 0
          ? `${undeliverable} lost ${undeliverable === 1 ? 'pizza' : 'pizzas'}`
          : pizzasLabel,
      facts: [
        { name: 'baked', value: pizzasLabel },
        ...(names ? [{ name: 'reads', value: names.join(', ') }] : []),
        ...(isOpen ? [] : [{ name: 'wrong orders', value: String(misdirected) }]),
      ],
    };
  },
};
