/**
 * The protocol's roles, for a run without end. A node has one operation at a time, and visitors overlap. So each
 * operation completes at once, and its real end is a `late` entry of the trace.
 */

import { cache } from '../cache';
import { type DatabaseState, database } from '../database';
import { reader } from '../reader';
import { type CacheRole, INITIAL_PRICE } from '../types';
import { type WriterState, writer } from '../writer';

const PRICE_STEP = 2;

/** A read with the value `miss` first deletes the entry. */
const overlappingReader: typeof reader = {
  ...reader,
  onInvoke(ctx, state, op) {
    ctx.complete(op.id, 'ok', { as: 'value' });
    if (op.value === 'miss') for (const to of ctx.nodes('cache')) ctx.send(to, 'delete', { id: 'eviction' });
    reader.onInvoke?.(ctx, state, op);
  },
};

/** Every change raises the price, and replaces a change that is still unconfirmed. */
const raisingWriter: CacheRole<WriterState & { price: number }> = {
  ...writer,
  init: (ctx) => ({ ...writer.init(ctx), price: INITIAL_PRICE }),
  onRecover: (ctx) => raisingWriter.init(ctx),
  onInvoke(ctx, state, op) {
    ctx.complete(op.id, 'ok', { as: 'value' });
    state.price += PRICE_STEP;
    writer.onInvoke?.(ctx, state, { ...op, value: state.price });
  },
};

/** Keeps only the latest change. That is safe because its links neither lose nor reorder writes. */
const boundedDatabase: CacheRole<DatabaseState> = {
  ...database,
  onMessage(ctx, state, message) {
    if (message.kind !== 'write') return database.onMessage?.(ctx, state, message);
    ctx.persist('changes', [message.body]);
    ctx.send(message.from, 'written', { id: message.body.id });
  },
};

export const roles = { reader: overlappingReader, writer: raisingWriter, cache, database: boundedDatabase };
