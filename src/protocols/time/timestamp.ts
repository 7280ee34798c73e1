/** Timestamps for last-writer-wins, from the wall clock, a hybrid logical clock or a counter. */

import { canonicalJson, type HybridTimestamp, hybridClock } from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import type { Cell, StoreContext, Timestamp } from './types';

const isHybrid = (ctx: StoreContext): boolean => ctx.params.timestamps === 'hybrid';

export const INITIAL_CLOCK: HybridTimestamp = hybridClock.init([]);

/**
 * Advances the hybrid clock for a local event or a received timestamp. Does nothing with wall-clock
 * timestamps.
 */
export function tickClock(
  ctx: StoreContext,
  clock: HybridTimestamp,
  received: HybridTimestamp | null = null,
): HybridTimestamp {
  if (!isHybrid(ctx)) return clock;
  const event = { node: ctx.self, wall: ctx.now() };
  return received === null ? hybridClock.local(clock, event) : hybridClock.receive(clock, received, event);
}

export function createTimestamp(ctx: StoreContext, clock: HybridTimestamp): Timestamp {
  const writer = ctx.self;
  if (isHybrid(ctx)) return { ...clock, writer };
  if (ctx.params.timestamps !== 'counter') return { l: ctx.now(), c: 0, writer };
  const counts = Object.values(ctx.durable('store') ?? {}).map(({ timestamp }) => timestamp.c);
  return { l: 0, c: Math.max(0, ...counts) + 1, writer, isCounter: true };
}

/** True if `incoming` wins over `stored`. Ties are broken by replica name, then by value. */
export function isSupersededBy(stored: Cell | undefined, incoming: Cell): boolean {
  if (stored === undefined) return true;
  const order = hybridClock.compare(stored.timestamp, incoming.timestamp);
  if (order !== 0) return order === -1;
  if (stored.timestamp.writer !== incoming.timestamp.writer)
    return stored.timestamp.writer < incoming.timestamp.writer;
  return canonicalJson(stored.value) < canonicalJson(incoming.value);
}

export const maxClock = (a: HybridTimestamp, b: HybridTimestamp): HybridTimestamp =>
  hybridClock.compare(a, b) === -1 ? b : a;

type Reading = Omit<Timestamp, 'writer'>;

function formatReading({ c, isCounter }: Reading, milliseconds: string): string {
  if (isCounter) return `v${c}`;
  return c > 0 ? `${milliseconds} ms + ${c}` : `${milliseconds} ms`;
}

/** Formats a clock value as "420 ms", as "420 ms + 1" with a counter, or as "v1" if it is only a counter. */
export const formatClock = (clock: Reading): string => formatReading(clock, String(clock.l / 1000));

/** Like `formatClock`, in whole milliseconds with grouped digits: "1,100 ms + 1". */
export const formatRoundedClock = (clock: Reading): string =>
  formatReading(clock, formatNumber(Math.round(clock.l / 1000)).replace('-', '−'));

/** Like `formatRoundedClock`, without the unit: "1,100 + 1". */
export const formatStamp = (clock: Reading): string => formatRoundedClock(clock).replace(' ms', '');

export const formatTimestamp = (timestamp: Timestamp): string =>
  `${formatClock(timestamp)} by ${timestamp.writer}`;
