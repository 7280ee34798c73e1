/** Requests and timers, as used by both users and tiers. */

import type { Micros, NodeId } from '#/engine/sim';
import type { CascadeContext, Request } from './types';

// Timer name prefixes, followed by a job or call ID. Each job or call has at most one timer at a time.
export const WORK_TIMER = 'work on ';
export const TIMEOUT_TIMER = 'timeout of ';
export const BACKOFF_TIMER = 'backoff of ';

/** Returns whether a request exists only because some caller on its way from the user has retried. */
export const isRetry = ({ attempt, servesRetry }: Request) => attempt > 1 || servesRetry === true;

/** Sends one attempt of a call and starts its timeout. */
export function sendRequest(ctx: CascadeContext, to: NodeId, request: Request, timeoutUs: Micros): void {
  ctx.send(to, 'request', ctx.params.propagatesDeadline ? { ...request, remainingUs: timeoutUs } : request);
  ctx.after(TIMEOUT_TIMER + request.call, timeoutUs, request.call);
}
