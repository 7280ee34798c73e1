/** The protocol's roles, for an endless log. The broker and the database keep only the latest entry of each list. */

import type { Context, Role } from '#/engine/sim';
import { OWNER_TIMER } from '../broker';
import { consumer } from '../consumer';
import type { GroupDisk, GroupMessages, GroupParams, Payment, Refund } from '../types';

/** The broker rejects new refunds while this many come after the committed offset. */
export const MAX_LAG = 12;

export type EndlessDisk = Omit<GroupDisk, 'log' | 'payments'> & { log: Refund; payments: Payment };
type EndlessContext = Context<GroupMessages, GroupParams, EndlessDisk>;
type EndlessRole = Role<null, GroupMessages, GroupParams, EndlessDisk>;

const createRefund = (offset: number): Refund => ({ id: String(offset), offset, isMalformed: false });
const getEnd = (ctx: EndlessContext) => (ctx.durable('log')?.offset ?? -1) + 1;
const getCommitted = (ctx: EndlessContext) => ctx.durable('committed') ?? 0;
const getAssignment = (ctx: EndlessContext) => ctx.durable('assignment') ?? { consumer: null, generation: 0 };

const broker: EndlessRole = {
  init: () => null,
  onInvoke(ctx, _state, { id }) {
    if (getEnd(ctx) - getCommitted(ctx) >= MAX_LAG)
      return ctx.complete(id, 'failed', { as: 'error', value: 'full' });
    ctx.persist('log', createRefund(getEnd(ctx)));
    ctx.complete(id, 'ok', { as: 'value', value: 'stored' });
  },
  onMessage(ctx, _state, { from, kind, body }) {
    const { request } = body;
    const previous = getAssignment(ctx);
    if (kind === 'poll' && previous.consumer === null)
      ctx.persist('assignment', { consumer: from, generation: previous.generation + 1 });
    const { consumer: owner, generation } = getAssignment(ctx);
    const committed = getCommitted(ctx);
    if (kind === 'commit') {
      if (owner !== from || generation !== body.generation) return ctx.send(from, 'rejected', { request });
      if (body.offset > committed) ctx.persist('committed', body.offset);
      ctx.send(from, 'committed', { request });
    } else if (owner === from) {
      ctx.after(OWNER_TIMER, ctx.params.pollTimeoutUs);
      const length = Math.min(getEnd(ctx) - committed, ctx.params.batchSize);
      const refunds = Array.from({ length }, (_, index) => createRefund(committed + index));
      if (length > 0) ctx.send(from, 'batch', { request, generation, refunds });
    }
  },
  onTimer(ctx) {
    ctx.persist('assignment', { ...getAssignment(ctx), consumer: null });
  },
};

const database: EndlessRole = {
  init: () => null,
  onMessage(ctx, _state, { from, kind, body }) {
    const { request } = body;
    const stored = ctx.durable('stored offset') ?? 0;
    if (kind !== 'write') return ctx.send(from, 'offset', { request, offset: stored });
    if (ctx.params.commit === 'conditional' && body.expected !== stored)
      return ctx.send(from, 'rejected', { request });
    ctx.persist('payments', { ...body.refund, consumer: from, request });
    if (body.expected !== null) ctx.persist('stored offset', body.refund.offset + 1);
    ctx.send(from, 'written', { request });
  },
};

/** The consumer has no disk, so it fits any. */
export const roles = {
  broker,
  consumer: consumer as unknown as Role<unknown, GroupMessages, GroupParams, EndlessDisk>,
  database,
};
