/** Trace notes for policy decisions. Meters and statecharts read their structured data. */

import type { Context } from '#/sim';

/** Records that a call ended without a response. */
export function noteCallAbandoned(ctx: Context, callId: string | number, mayHaveRun: boolean): void {
  const label = typeof callId === 'number' ? `call ${callId}` : callId;
  ctx.note(`${label} is given up: it ${mayHaveRun ? 'may have been' : 'was not'} done.`, {
    kind: 'call abandoned',
    callId,
    outcome: mayHaveRun ? 'unknown' : 'failed',
  });
}

/** Records that the node's circuit breaker entered `mode`. */
export function noteBreakerChanged(ctx: Context, mode: string): void {
  ctx.note(`${ctx.self}’s breaker is now ${mode}.`, { kind: 'breaker changed', mode });
}
