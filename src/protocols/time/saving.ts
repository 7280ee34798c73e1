/**
 * How a write gets its timestamp, and when it may be seen. With `stamps: 'asked'` the time server gives the timestamp, so
 * that all come from one clock; who hears nothing from it saves nothing. With `waitUs` the replica keeps a stamped write to
 * itself for so long: if no two clocks are further apart, whatever its answer leads to gets a later timestamp.
 */

import type { Context, Json, Message, Micros, NodeId } from '#/sim';
import { type Stamp, stampOf } from './stamp';

export interface Request {
  readonly call: string;
  readonly key: string;
  readonly value: Json;
  /** The latest stamp its client has seen. */
  readonly seen: { readonly l: number; readonly c: number };
}

/** A write that somebody waits for. */
export interface Asked {
  readonly request: Request;
  readonly from: NodeId;
}

export interface Stamped extends Asked {
  readonly stamp: Stamp;
}

/** What a replica remembers of writes that have no timestamp yet, by their call; absent where it stamps them itself. */
export interface Saving {
  unstamped?: Record<string, Asked>;
}

const PREFIX = 'wait for ';
export const isWait = (timer: string): boolean => timer.startsWith(PREFIX);

/** The stamped write, if it can be saved at once. */
export function beginSaving(
  ctx: Context,
  state: Saving & { clock: Request['seen'] },
  asked: Asked,
): Stamped | null {
  const server = ctx.nodes('time')[0];
  if (ctx.params.stamps !== 'asked' || server === undefined)
    return wait(ctx, { ...asked, stamp: stampOf(ctx, state.clock) });
  const { call } = asked.request;
  state.unstamped = { ...state.unstamped, [call]: asked };
  ctx.send(server, 'ask', { nth: call, t0: ctx.now() });
  return null;
}

/** The same, when the time server has answered. An answer that nobody waits for is about something else. */
export function hearStamp(ctx: Context, state: Saving, { body }: Message): Stamped | null {
  const { nth, t1 } = body as { nth: string | number; t1: Micros };
  const { [nth]: asked, ...others } = state.unstamped ?? {};
  if (asked === undefined) return null;
  state.unstamped = others;
  return wait(ctx, { ...asked, stamp: { l: t1, c: 0, by: ctx.self } });
}

function wait(ctx: Context, write: Stamped): Stamped | null {
  const waitUs = ctx.params.waitUs as Micros;
  if (waitUs === 0) return write;
  ctx.after(`${PREFIX}${write.request.call}`, waitUs, write as unknown as Json);
  return null;
}
