/** The timestamps of lines, to find what had happened by a moment: a clock's, or a hybrid clock's. */

import { type Context, type Hybrid, hybridClock } from '#/sim';
import { later } from '../time/stamp';

/** `none`: lines are only numbered. `clock`: what a server hears of other clocks changes nothing. */
export const TIMESTAMPS = ['none', 'clock', 'hybrid'] as const;

/** What a server knows of timestamps, and what a line or a message says of them. */
export interface Timed {
  /** The latest; absent where lines are only numbered. */
  time?: Hybrid;
}

export const noTime: Hybrid = { l: 0, c: 0 };

export const isBefore = (a: Timed, b: Timed): boolean =>
  hybridClock.compare(a.time ?? noTime, b.time ?? noTime) === -1;

export const firstTime = (ctx: Context, last: Timed | undefined): Timed =>
  ctx.params.timestamps === 'none' ? {} : { time: last?.time ?? noTime };

/** Of a line that is written now. */
export function nextTime(ctx: Context, { time = noTime }: Timed): Timed {
  const wall = ctx.now();
  if (ctx.params.timestamps === 'none') return {};
  if (ctx.params.timestamps === 'clock') return { time: { l: wall, c: 0 } };
  return { time: hybridClock.local(time, { node: ctx.self, wall }) };
}

/** A server with a hybrid clock remembers the later of two times. */
export function hearTime(ctx: Context, own: Timed, heard: Timed): void {
  if (ctx.params.timestamps === 'hybrid') own.time = later(own.time ?? noTime, heard.time ?? noTime);
}
