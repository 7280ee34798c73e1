/** Requests, timers and call IDs, as used by both users and tiers. */

import type { Micros, NodeId } from '#/sim';
import type { CascadeContext } from './types';

// Timer name prefixes, followed by a job or call ID. Each job or call has at most one timer at a time.
export const WORK_TIMER = 'work on ';
export const TIMEOUT_TIMER = 'time-out of ';
export const BACKOFF_TIMER = 'pause of ';

export const ID_BLOCK_SIZE = 10_000;

/**
 * Picks a random base for IDs after a restart, so that replies sent before the crash match no new call.
 * The meter relies on this being the node's first random choice after a restart.
 */
export const drawIdBase = (ctx: CascadeContext): number => ID_BLOCK_SIZE * (1 + ctx.choose(1 << 20));

/** Sends one attempt of a call and starts its timeout. */
export function sendRequest(
  ctx: CascadeContext,
  to: NodeId,
  call: number,
  nth: number,
  timeoutUs: Micros,
): void {
  ctx.send(to, 'request', ctx.params.deadlineTravels ? { call, nth, leftUs: timeoutUs } : { call, nth });
  ctx.after(TIMEOUT_TIMER + call, timeoutUs, call);
}
