/** Users who all call at once, as phones do that have lost their connection in the same moment. */

import type { Context, Micros } from '#/sim';

/** Changed in place. */
export interface Crowd {
  /** The operation that it is, which ends with the last of its calls. */
  readonly op: string;
  readonly size: number;
  /** The number of its first call; the others follow. */
  readonly first: number;
  /** How many of its calls have not ended. */
  left: number;
  /** Requests that it has sent. */
  tries: number;
  readonly beganUs: Micros;
  /** From the beginning to the end of the last call that has ended. */
  tookUs: Micros;
}

/** Whether a call is one of the crowd's. */
export function isOf({ first, size }: Crowd, id: string): boolean {
  const nth = Number(id.replace('call ', ''));
  return nth >= first && nth < first + size;
}

/** A call has ended, which may be one of the crowd's. */
export function leave(ctx: Context, crowd: Crowd | undefined, id: string): void {
  if (crowd === undefined || !isOf(crowd, id)) return;
  crowd.left--;
  crowd.tookUs = ctx.monotonic() - crowd.beganUs;
  if (crowd.left === 0) ctx.complete(crowd.op, 'ok', { as: 'value', value: crowd.tookUs });
}
