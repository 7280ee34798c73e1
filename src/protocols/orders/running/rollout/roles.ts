/** The lesson's app and kitchen, whose code follows a rollout that can also go backwards. */

import type { Context, Role } from '#/engine/sim';
import type { AppState } from '../../app';
import { DEFAULT_PARAMS } from '../../params';
import { type ServerState, scheduleDualReadEnd, server, setReadableFields } from '../../server';
import type { AddressField, OrdersDisk, OrdersMessages, ReadableFields } from '../../types';
import { busyApp } from '../homogeneous/roles';

/** In the order in which they update, and in which they take turns. */
export const PHONES = ['phone1', 'phone2', 'phone3', 'phone4', 'phone5'] as const;
export const COUNTDOWN = 'end dual read';

export const ROLLOUT_PARAMS = {
  ...DEFAULT_PARAMS,
  plan: 'expand' as 'switch' | 'expand' | 'count' | 'check versions',
  /** How many phones run the new code. */
  updatedCount: 0,
  /** How often Sam has been told to read “address” again. */
  restoreCount: 0,
};

export type RolloutParams = Readonly<typeof ROLLOUT_PARAMS>;
export type RolloutDisk = OrdersDisk & { restores: number; 'is counting': boolean };
type RolloutContext = Context<OrdersMessages, RolloutParams, RolloutDisk>;
type RolloutRole<State> = Role<State, OrdersMessages, RolloutParams, RolloutDisk>;

const BOTH_NAMES: ReadableFields = { address: true, deliverTo: true };

export const getWrittenField = (phone: string, updatedCount: number): AddressField =>
  PHONES.slice(0, updatedCount).some((updated) => updated === phone) ? 'deliverTo' : 'address';

export const mayRemoveOldName = ({ plan, updatedCount }: RolloutParams): boolean =>
  plan === 'count' || (plan === 'check versions' && updatedCount === PHONES.length);

/** Returns the names that Sam would read in an order that arrived now. */
export function getReadableFields(
  { plan, updatedCount, restoreCount }: RolloutParams,
  reads: ReadableFields | undefined,
  restores = 0,
): ReadableFields {
  if (plan !== 'switch') return reads && restores === restoreCount ? reads : BOTH_NAMES;
  const deliverTo = updatedCount > PHONES.length / 2;
  return { address: !deliverTo, deliverTo };
}

export const phone: RolloutRole<AppState> = {
  ...busyApp,
  onInvoke(ctx, state, op) {
    state.field = getWrittenField(ctx.self, ctx.params.updatedCount);
    busyApp.onInvoke?.(ctx, state, op);
  },
};

/**
 * Gives Sam the code that the parameters ask for. No event tells a role that they have changed, so every handler begins
 * with this.
 * @returns Whether a countdown was already running, and still holds.
 */
function followRollout(ctx: RolloutContext, state: ServerState): boolean {
  const { params } = ctx;
  const reads = ctx.durable('reads');
  const restores = ctx.durable('restores') ?? 0;
  const fields = getReadableFields(params, reads, restores);
  if (fields.address !== reads?.address) setReadableFields(ctx, state, fields);
  const isRestored = restores !== params.restoreCount;
  if (isRestored) ctx.persist('restores', params.restoreCount);
  const wasCounting = ctx.durable('is counting') === true;
  const isCounting = fields.address && mayRemoveOldName(params);
  if (isCounting !== wasCounting) ctx.persist('is counting', isCounting);
  const isStarting = isCounting && (isRestored || !wasCounting);
  if (isStarting) scheduleDualReadEnd(ctx);
  return isCounting && !isStarting;
}

export const kitchen: RolloutRole<ServerState> = {
  ...server,
  onMessage(ctx, state, message) {
    followRollout(ctx, state);
    server.onMessage?.(ctx, state, message);
    // The lesson's server starts a countdown with every old order.
    if (!ctx.durable('is counting')) ctx.cancel(COUNTDOWN);
    // Without deduplication, no role reads old entries.
    ctx.persist('ledger', []);
  },
  onTimer(ctx, state, timer) {
    if (followRollout(ctx, state)) server.onTimer?.(ctx, state, timer);
  },
};
