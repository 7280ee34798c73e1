/** The kitchen: it bakes what is ordered, writes it into its ledger, and confirms. It can move out, and learn new words. */

import type { Context, Message, NodeId, Role } from '#/sim';
import { found, type Reads } from './field';
import { type Letter, opened } from './letter';
import { type Lines, welcome } from './line';
import { beforeWork, isKnown, writeWork } from './memory';
import { type Baked, ledgerOf, nameOf, type OrderNumber } from './order';

export interface KitchenState {
  /** Null where orders carry no address. */
  reads: Reads | null;
  lines: Lines;
  /** By its own clock when it moved; null while it is here. It may stay open for a while after that. */
  movedAt: number | null;
  isOpen: boolean;
  /** Orders that came after it had closed, and how long after the move the last came. */
  wrong: number;
  lastWrongUs: number;
  jobs: number;
}

interface Job {
  readonly order: Baked;
  readonly to: NodeId;
}

const confirm = (ctx: Context, to: NodeId, { from, n }: OrderNumber): void =>
  ctx.send(to, 'confirmation', { from, n });

/** What the message orders; null where the kitchen cannot make sense of it. */
function orderIn(ctx: Context, state: KitchenState, message: Message): Baked | null {
  const body = message.body as unknown as Letter & Baked;
  if (body.bytes === undefined) {
    const { from, n, amount } = body;
    return { from, n, amount, ...found(state.reads, message.body as never) };
  }
  const key = state.lines[nameOf(body)];
  const order = key === undefined ? null : opened(ctx.params, body, key);
  if (order === null) ctx.note(`${ctx.self} throws away an order that somebody has changed.`);
  return order;
}

function onOrder(ctx: Context, state: KitchenState, message: Message): void {
  const order = orderIn(ctx, state, message);
  if (order === null) return;
  if (isKnown(ctx, order)) return confirm(ctx, message.from, order);
  beforeWork(ctx, order);
  const workUs = ctx.params.workUs as number;
  if (workUs === 0) finish(ctx, { order, to: message.from });
  else ctx.after(`bake ${++state.jobs}`, workUs, { order: { ...order }, to: message.from });
}

function finish(ctx: Context, { order, to }: Job): void {
  writeWork(ctx, order);
  confirm(ctx, to, order);
}

function turnAway(ctx: Context, state: KitchenState, message: Message): void {
  state.wrong++;
  state.lastWrongUs = ctx.monotonic() - (state.movedAt ?? 0);
  const { from, n } = message.body as unknown as OrderNumber;
  ctx.send(message.from, 'wrong address', { from, n });
}

function read(ctx: Context, state: KitchenState, reads: Reads): void {
  state.reads = reads;
  ctx.persist('reads', { ...reads });
}

/** It reads the new name of the address at once, and the old one for a while. */
function deploy(ctx: Context, state: KitchenState): void {
  const readsBothUs = ctx.params.readsBothUs as number;
  if (state.reads?.deliverTo === true) return;
  read(ctx, state, { address: readsBothUs > 0, deliverTo: true });
  if (readsBothUs > 0) ctx.after('drop the old name', readsBothUs);
}

function moveOut(ctx: Context, state: KitchenState): void {
  if (state.movedAt !== null) return;
  state.movedAt = ctx.monotonic();
  ctx.persist('moved at', state.movedAt);
  const staysOpenUs = ctx.params.staysOpenUs as number;
  if (staysOpenUs > 0) ctx.after('close', staysOpenUs);
  else state.isOpen = false;
}

const opening = (ctx: Context): KitchenState => ({
  reads: ctx.params.addressed === true ? { address: true, deliverTo: false } : null,
  lines: {},
  movedAt: null,
  isOpen: true,
  wrong: 0,
  lastWrongUs: 0,
  jobs: 0,
});

export const kitchen: Role = {
  init: opening,
  /** What was deployed stays deployed, and who has moved does not come back. */
  onRecover(ctx, durable): KitchenState {
    const usual = opening(ctx);
    const movedAt = (durable['moved at'] as number | undefined) ?? null;
    const reads = (durable.reads as unknown as Reads | undefined) ?? usual.reads;
    return { ...usual, reads, movedAt, isOpen: movedAt === null };
  },
  onInvoke(ctx, state: KitchenState, op) {
    if (op.f === 'deploy') deploy(ctx, state);
    else if (op.f === 'move out') moveOut(ctx, state);
    ctx.complete(op.id, 'ok', { as: 'value', value: null });
  },
  onMessage(ctx, state: KitchenState, message) {
    if (message.kind === 'hello') welcome(ctx, state.lines, message);
    else if (!state.isOpen) turnAway(ctx, state, message);
    else onOrder(ctx, state, message);
  },
  onTimer(ctx, state: KitchenState, timer) {
    if (timer.name === 'close') state.isOpen = false;
    else if (timer.name === 'drop the old name') read(ctx, state, { address: false, deliverTo: true });
    else finish(ctx, timer.data as unknown as Job);
  },
  describe(state: KitchenState, durable) {
    const baked = ledgerOf(durable);
    const pizzas = baked.reduce((sum, { amount }) => sum + amount, 0);
    const said = pizzas === 1 ? '1 pizza' : `${pizzas} pizzas`;
    const { isOpen, wrong, reads } = state;
    const nowhere = baked.filter(({ to }) => to === null).length;
    const names = reads && (['address', 'deliverTo'] as const).filter((name) => reads[name]);
    return {
      words: !isOpen
        ? `${wrong} wrong ${wrong === 1 ? 'order' : 'orders'}`
        : nowhere > 0
          ? `${nowhere} lost ${nowhere === 1 ? 'pizza' : 'pizzas'}`
          : said,
      facts: [
        { name: 'baked', value: said },
        ...(names ? [{ name: 'reads', value: names.join(', ') }] : []),
        ...(isOpen ? [] : [{ name: 'wrong orders', value: String(wrong) }]),
      ],
    };
  },
};
