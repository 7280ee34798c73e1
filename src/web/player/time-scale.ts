/** Maps virtual time to playback time, and back: the scenario's own speed, with long waits fast-forwarded. */

import type { Entry, EntryOf, Micros } from '#/engine/sim';

/** A range of virtual time (µs) and the range of playback time (ms) that it maps to. */
interface TimeSegment {
  readonly from: Micros;
  readonly to: Micros;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface TimeScale {
  /** The virtual time at which playback ends. */
  readonly end: Micros;
  readonly lengthMs: number;
  /** Converts virtual time to playback time. */
  readonly msAt: (at: Micros) => number;
  /** Converts playback time to virtual time. The result may be fractional. */
  readonly timeAt: (ms: number) => Micros;
}

function createPiecewiseScale(segments: readonly TimeSegment[], end: Micros): TimeScale {
  const last = segments.at(-1) as TimeSegment;
  const lengthMs = last.toMs;
  return {
    end,
    lengthMs,
    msAt(at) {
      const segment = segments.find(({ to }) => at <= to) ?? last;
      const fraction = (at - segment.from) / Math.max(1, segment.to - segment.from);
      return segment.fromMs + fraction * (segment.toMs - segment.fromMs);
    },
    timeAt(ms) {
      const segment = segments.find(({ toMs }) => ms <= toMs) ?? last;
      const fraction = (ms - segment.fromMs) / Math.max(1e-9, segment.toMs - segment.fromMs);
      return segment.from + fraction * (segment.to - segment.from);
    },
  };
}

/** How long a lost message falls and a ripple spreads, at normal speed. A try ends this long after its last event. */
export const EFFECT_MS = 900;
const LEAD_IN_MS = 500;
/** A wait is played at normal speed up to the first length, and otherwise in the second. */
const MAX_WAIT_MS = 1_400;
const FAST_WAIT_MS = 1_000;
/** After this many lost messages in a row on a route, further ones are only repetition. */
const MAX_LOST_IN_A_ROW = 2;

/**
 * Returns the times at which something happens on the stage, in order and without repeats.
 * @param isWorthWatching False for a message that is hidden or routine.
 */
export function findActivityTimes(
  trace: readonly Entry[],
  isWorthWatching: (message: EntryOf<'sent'>) => boolean,
): readonly Micros[] {
  const watched = new Set<string>();
  const lostInARow = new Map<string, number>();
  const isActivity = (entry: Entry): boolean => {
    if (!('copy' in entry))
      return ['invoked', 'completed', 'persisted', 'crashed', 'restarted', 'command'].includes(entry.type);
    const route = `${entry.from} ${entry.to} ${entry.kind}`;
    const lostCount = lostInARow.get(route) ?? 0;
    if (entry.type === 'sent' && lostCount < MAX_LOST_IN_A_ROW && isWorthWatching(entry))
      watched.add(`${route} ${entry.nth}`);
    if (entry.type === 'dropped') lostInARow.set(route, lostCount + 1);
    if (entry.type === 'delivered') lostInARow.delete(route);
    return entry.type === 'delivered' && lostCount >= MAX_LOST_IN_A_ROW
      ? true
      : watched.has(`${route} ${entry.nth}`);
  };
  return [...new Set(trace.filter(isActivity).map(({ at }) => at))];
}

/** @param activityTimes In order. Without any, nothing is fast-forwarded. */
export function createTimeScale(
  activityTimes: readonly Micros[],
  end: Micros,
  usPerSecond: number,
): TimeScale {
  const usPerMs = usPerSecond / 1000;
  const segments: TimeSegment[] = [];
  const extendTo = (to: Micros, isCompressed: boolean) => {
    const { to: from = 0, toMs: fromMs = 0 } = segments.at(-1) ?? {};
    const toMs = fromMs + (isCompressed ? FAST_WAIT_MS : (to - from) / usPerMs);
    segments.push({ from, to, fromMs, toMs });
  };
  let previous = 0;
  for (const at of activityTimes.filter((time) => time <= end)) {
    const [from, to] = [previous + EFFECT_MS * usPerMs, at - LEAD_IN_MS * usPerMs];
    if (to - from > MAX_WAIT_MS * usPerMs) {
      extendTo(from, false);
      extendTo(to, true);
    }
    previous = at;
  }
  const restFrom = previous + EFFECT_MS * usPerMs;
  if (activityTimes.length > 0 && end - restFrom > MAX_WAIT_MS * usPerMs) {
    extendTo(restFrom, false);
    extendTo(end, true);
  } else extendTo(Math.max(1, end), false);
  return createPiecewiseScale(segments, end);
}
