/**
 * When the kitchen writes down which orders it has seen: never, in a write of its own before or after the work, or in
 * the same write as the work itself. Only then can nothing come between the two.
 */

import type { Context } from '#/sim';
import { type Baked, isSame, type OrderNumber } from './order';
import type { Choice } from './params';

const memoryOf = (ctx: Context) => ctx.params.memory as Choice<'memory'>;

/** Whether the kitchen knows that it has had this order already. */
export function isKnown(ctx: Context, order: OrderNumber): boolean {
  const memory = memoryOf(ctx);
  if (memory === 'never') return false;
  const list = ctx.list(memory === 'with the work' ? 'ledger' : 'numbers');
  for (let i = 0; i < (list?.length ?? 0); i++) {
    if (isSame(list?.[i] as unknown as OrderNumber, order)) return true;
  }
  return false;
}

const remember = (ctx: Context, { from, n }: OrderNumber): void => ctx.append('numbers', { from, n });

export function beforeWork(ctx: Context, order: OrderNumber): void {
  if (memoryOf(ctx) === 'before the work') remember(ctx, order);
}

/** Writes down what was done. A crash can come between two writes, and never within one. */
export function writeWork(ctx: Context, baked: Baked): void {
  const memory = memoryOf(ctx);
  // Another copy of the order may have been worked on at the same time.
  if (memory === 'with the work' && isKnown(ctx, baked)) return;
  ctx.append('ledger', { ...baked });
  if (memory === 'after the work') remember(ctx, baked);
}
