/** The people who run the shop. How soon they repair something is an assumption, and no result. */

import type { Context } from '#/sim';
import { uses } from './habits';
import type { StoreState } from './store';

/** Payments has moved, and somebody must find out where to. */
export function search(ctx: Context, state: StoreState): void {
  const { preparedRepairUs, measuredRepairUs, blindRepairUs } = ctx.params;
  const takesUs = state.looksUp
    ? preparedRepairUs
    : uses(ctx, state.lookedAt, 'metrics')
      ? measuredRepairUs
      : blindRepairUs;
  ctx.after('team', takesUs as number);
}

/** The shop knows the new address. After a review, it looks the next one up by itself; that takes metrics to find the cause. */
export function found(ctx: Context, state: StoreState): void {
  state.address++;
  if (!state.looksUp && ctx.params.metrics === true) state.looksUp = uses(ctx, state.lookedAt, 'review');
}
