/** A customer's app: it places orders, sends each to the kitchen, and waits for a confirmation as long as it has patience. */

import type { Context, Json, Message, Role } from '#/sim';
import { type Address, forget, keep, kitchenOf, unknownAddress } from './address';
import { type Field, fieldNow, written } from './field';
import { orderText, sealed } from './letter';
import { type Certificate, greet, type Lines, trusted } from './line';
import { nameOf, type Placed, type Saw } from './order';
import { learned, learns, patienceUs, type RoundTrips } from './patience';
import { sendsAgain } from './repeat';

export interface AppState {
  /** By number, from 1. */
  orders: Record<string, Placed>;
  placed: number;
  address: Address;
  trips: RoundTrips | null;
  field: Field | null;
  lines: Lines;
}

const waiting = (n: number): string => `wait for order ${n}`;

function change(state: AppState, order: Placed, to: Partial<Placed>): Placed {
  const changed = { ...order, ...to };
  state.orders[order.n] = changed;
  return changed;
}

/** The order as it travels; null while it has no line through somebody else's router. */
function bodyOf(ctx: Context, state: AppState, { n, amount }: Placed): Json {
  const order = { from: ctx.self, n };
  if (ctx.nodes('router').length === 0) return { ...order, amount, ...written(state.field) };
  const key = state.lines[nameOf(order)];
  return key === undefined ? null : { ...sealed(ctx.params, order, orderText(n, amount), key) };
}

function send(ctx: Context, state: AppState, order: Placed): void {
  const kitchen = kitchenOf(ctx, state);
  if (kitchen === null) return;
  const body = bodyOf(ctx, state, order);
  if (body === null) return greet(ctx, kitchen, order.n);
  const patience = patienceUs(ctx.params, state.trips);
  const sentAt = learns(ctx.params) ? ctx.monotonic() : 0;
  change(state, order, { tries: order.tries + 1, patienceUs: patience, sentAt });
  ctx.send(kitchen, 'order', body);
  ctx.after(waiting(order.n), patience, order.n);
}

function place(ctx: Context, state: AppState, amount: number, op: string | null): void {
  const n = ++state.placed;
  const patience = patienceUs(ctx.params, state.trips);
  const order: Placed = { n, amount, tries: 0, saw: 'nothing yet', patienceUs: patience, sentAt: 0, op };
  state.orders[n] = order;
  // Whoever never hears where the kitchen is, or what its key is, gives up too.
  ctx.after(waiting(n), patience, n);
  send(ctx, state, order);
}

/** The customer tries again: the newest order that the app has given up goes out once more, under its old number. */
function again(ctx: Context, state: AppState, op: string): void {
  const order = Object.values(state.orders).findLast(({ saw }) => saw === 'silence');
  if (order === undefined) ctx.complete(op, 'failed', { as: 'error', value: 'nothing to send again' });
  else send(ctx, state, change(state, order, { saw: 'nothing yet', op }));
}

function end(ctx: Context, state: AppState, order: Placed, saw: Saw): void {
  const isLate = order.saw === 'silence';
  if (order.saw !== 'nothing yet' && !isLate) return;
  if (isLate && saw !== 'confirmation') return;
  change(state, order, { saw: isLate ? 'late confirmation' : saw });
  ctx.cancel(waiting(order.n));
  if (order.op === null) return;
  if (saw === 'confirmation') ctx.complete(order.op, 'ok', { as: 'value', value: order.amount });
  else if (saw === 'silence') ctx.complete(order.op, 'unknown', { as: 'timeout' });
  else ctx.complete(order.op, 'failed', { as: 'error', value: saw });
}

function onConfirmation(ctx: Context, state: AppState, order: Placed): void {
  if (learns(ctx.params) && order.tries === 1) {
    state.trips = learned(state.trips, ctx.monotonic() - order.sentAt);
  }
  end(ctx, state, order, 'confirmation');
}

function onCertificate(ctx: Context, state: AppState, order: Placed, certificate: Certificate): void {
  const key = trusted(ctx, certificate);
  if (order.saw !== 'nothing yet' || order.tries > 0) return;
  if (key === null) return end(ctx, state, order, 'false certificate');
  state.lines[nameOf(certificate)] = key;
  send(ctx, state, order);
}

function onMessage(ctx: Context, state: AppState, message: Message): void {
  if (message.kind === 'here') {
    return keep(ctx, state, message, () => {
      for (const order of Object.values(state.orders)) {
        if (order.tries === 0 && order.saw === 'nothing yet') send(ctx, state, order);
      }
    });
  }
  const order = state.orders[(message.body as { n: number }).n];
  if (order === undefined) return;
  if (message.kind === 'confirmation') onConfirmation(ctx, state, order);
  else if (message.kind === 'certificate') onCertificate(ctx, state, order, message.body as never);
  else if (message.kind === 'wrong address') {
    if (ctx.params.asksAgain === true) forget(state);
    end(ctx, state, order, 'wrong address');
  }
}

function onTimer(ctx: Context, state: AppState, timer: { name: string; data: Json }): void {
  if (timer.name === 'forget the address') return forget(state);
  if (timer.name === 'next order') {
    place(ctx, state, 1, null);
    if (state.placed < (ctx.params.orders as number)) ctx.after('next order', ctx.params.everyUs as number);
    return;
  }
  const order = state.orders[timer.data as number];
  if (order === undefined || order.saw !== 'nothing yet') return;
  if (sendsAgain(ctx.params, order.tries)) send(ctx, state, order);
  else end(ctx, state, order, 'silence');
}

function firstAfter(ctx: Context): number {
  const [firstUs, staggerUs, spreadUs] = (['firstUs', 'staggerUs', 'spreadUs'] as const).map(
    (name) => ctx.params[name] as number,
  ) as [number, number, number];
  const nth = ctx.nodes('app').indexOf(ctx.self);
  const later = spreadUs > 0 ? Math.floor((ctx.choose(1000) * spreadUs) / 1000) : 0;
  return firstUs + nth * staggerUs + later;
}

export const app: Role = {
  init(ctx): AppState {
    if ((ctx.params.orders as number) > 0) ctx.after('next order', firstAfter(ctx));
    return { orders: {}, placed: 0, address: unknownAddress, trips: null, field: fieldNow(ctx), lines: {} };
  },
  /** `deploy`: from now on it writes the address under its new name. Anything but that and `again` is an order. */
  onInvoke(ctx, state: AppState, op) {
    if (op.f === 'again') return again(ctx, state, op.id);
    if (op.f !== 'deploy') return place(ctx, state, typeof op.value === 'number' ? op.value : 1, op.id);
    state.field = 'deliverTo';
    ctx.persist('field', state.field);
    ctx.complete(op.id, 'ok', { as: 'value', value: state.field });
  },
  onMessage,
  onTimer,
  describe(state: AppState) {
    const seen = (saw: Saw) => Object.values(state.orders).filter((order) => order.saw === saw).length;
    const { placed, field, address } = state;
    const givenUp = seen('silence') + seen('late confirmation');
    const orders = placed === 1 ? '1 order' : `${placed} orders`;
    const told = givenUp === 0 ? orders : `${givenUp} given up`;
    return {
      words: field === null ? told : `writes “${field}”`,
      emphasis: 'filled',
      facts: [
        { name: 'orders', value: String(placed) },
        { name: 'confirmed', value: String(seen('confirmation')) },
        { name: 'given up', value: String(givenUp) },
        ...(address.lookUps > 0 ? [{ name: 'kitchen is', value: address.place ?? 'to be looked up' }] : []),
      ],
    };
  },
};
