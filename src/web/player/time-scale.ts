/**
 * Maps virtual time to playback time. Each significant message stays visible long enough to read, a whole run
 * takes 5 to 15 seconds, and idle periods are compressed to achieve that.
 */

import type { Entry, Json, Micros } from '#/engine/sim';

/** A range of virtual time (µs) and the range of playback time (ms) that it maps to. */
export interface TimeSegment {
  readonly from: Micros;
  readonly to: Micros;
  readonly fromMs: number;
  readonly toMs: number;
  /** True for an idle period that is played faster. */
  readonly isCompressed: boolean;
}

export interface TimeScale {
  readonly segments: readonly TimeSegment[];
  /** The virtual time at 0 ms. Above 0 only in an endless run, whose scale covers a window around the cursor. */
  readonly start: Micros;
  /** The virtual time at which playback, or that window, ends. */
  readonly end: Micros;
  readonly lengthMs: number;
  /** Converts virtual time to playback time. */
  readonly msAt: (at: Micros) => number;
  /** Converts playback time to virtual time. The result may be fractional. */
  readonly timeAt: (ms: number) => Micros;
}

/** The target minimum time for which a message is visible. */
const MIN_MESSAGE_MS = 600;
const MIN_LENGTH_MS = 5_000;
const MAX_LENGTH_MS = 15_000;
/** The playback time of a compressed gap, and the shortest gap that is worth compressing. */
const COMPRESSED_GAP_MS = 450;
const MIN_GAP_MS = 1_300;
/** Uncompressed playback time before and after each activity. */
const MARGIN_MS = 150;

interface Span {
  readonly from: Micros;
  readonly to: Micros;
}

export interface TimeScaleOptions {
  readonly trace: readonly Entry[];
  readonly end: Micros;
  readonly compressIdleTime: boolean;
  /** Identifies messages, such as heartbeats, that don't count as activity. */
  readonly isRoutine: (message: { readonly kind: string; readonly body: Json }) => boolean;
}

/** Creates the scale for one run. */
export function createTimeScale({ trace, end, compressIdleTime, isRoutine }: TimeScaleOptions): TimeScale {
  const flights = findMessageFlights(trace, end, isRoutine);
  const activityTimes = trace.filter(({ at, type }) => at <= end && isActivity(type)).map(({ at }) => at);
  const shortestFlightUs = flights.reduce(
    (min, { from, to }) => (to > from ? Math.min(min, to - from) : min),
    end || 1,
  );
  // Playback milliseconds per virtual microsecond.
  const targetRate = MIN_MESSAGE_MS / Math.max(1, shortestFlightUs);
  const uncompressedMs = end * targetRate;
  if (!compressIdleTime || uncompressedMs <= MAX_LENGTH_MS) {
    return createLinearScale(end, Math.min(MAX_LENGTH_MS, Math.max(MIN_LENGTH_MS, uncompressedMs)));
  }
  const busySpans = mergeSpans(
    [...flights, ...activityTimes.map((at) => ({ from: at, to: at }))],
    MARGIN_MS / targetRate,
    (MIN_GAP_MS - 2 * MARGIN_MS) / targetRate,
    end,
  );
  return compressGaps(busySpans, end, targetRate);
}

/** Creates a scale that plays from `start` to `end` at constant speed in `lengthMs`. */
export function createLinearScale(end: Micros, lengthMs: number, start: Micros = 0): TimeScale {
  return createPiecewiseScale(
    [{ from: start, to: Math.max(1, end), fromMs: 0, toMs: lengthMs, isCompressed: false }],
    end,
  );
}

const isActivity = (type: Entry['type']): boolean =>
  type === 'completed' ||
  type === 'invoked' ||
  type === 'crashed' ||
  type === 'restarted' ||
  type === 'command' ||
  type === 'persisted' ||
  type === 'note';

function findMessageFlights(
  trace: readonly Entry[],
  end: Micros,
  isRoutine: TimeScaleOptions['isRoutine'],
): Span[] {
  const flights: Span[] = [];
  const sentAt = new Map<string, Micros>();
  for (const entry of trace) {
    if (entry.at > end) break;
    if (!('copy' in entry)) continue;
    const key = `${entry.from} ${entry.to} ${entry.kind} ${entry.nth} ${entry.copy}`;
    if (entry.type === 'sent') {
      if (!isRoutine(entry)) sentAt.set(key, entry.at);
    } else if (entry.type === 'duplicated' || entry.type === 'released') sentAt.set(key, entry.at);
    else if (entry.type === 'delivered' || entry.type === 'dropped' || entry.type === 'held') {
      const from = sentAt.get(key);
      if (from !== undefined) flights.push({ from, to: entry.at });
      sentAt.delete(key);
    }
  }
  for (const from of sentAt.values()) flights.push({ from, to: end });
  return flights;
}

/** Pads the spans by `margin` and merges those that are at most `minGap` apart. */
function mergeSpans(spans: readonly Span[], margin: number, minGap: number, end: Micros): Span[] {
  const sorted = spans
    .map(({ from, to }) => ({ from: Math.max(0, from - margin), to: Math.min(end, to + margin) }))
    .sort((a, b) => a.from - b.from);
  const result: { from: Micros; to: Micros }[] = [];
  for (const span of sorted) {
    const last = result.at(-1);
    if (last && span.from - last.to <= minGap) last.to = Math.max(last.to, span.to);
    else result.push({ ...span });
  }
  return result;
}

/** Plays the busy spans at one rate and compresses the gaps. Speeds up if the result would still be too long. */
function compressGaps(busySpans: readonly Span[], end: Micros, targetRate: number): TimeScale {
  const gaps = findGaps(busySpans, end);
  const busyUs = busySpans.reduce((sum, { from, to }) => sum + to - from, 0);
  const maxGapsMs = gaps.length * COMPRESSED_GAP_MS;
  const rate = Math.min(
    targetRate,
    Math.max(MAX_LENGTH_MS - maxGapsMs, MAX_LENGTH_MS / 2) / Math.max(1, busyUs),
  );
  // Lengthen a short run by slowing its busy spans, not its gaps.
  const gapsMs = gaps.reduce((sum, { from, to }) => sum + Math.min(COMPRESSED_GAP_MS, (to - from) * rate), 0);
  const slowdown = Math.max(1, (MIN_LENGTH_MS - gapsMs) / Math.max(1, busyUs * rate));
  const segments: TimeSegment[] = [];
  let ms = 0;
  const spans = [
    ...busySpans.map((span) => ({ ...span, isCompressed: false })),
    ...gaps.map((span) => ({ ...span, isCompressed: true })),
  ];
  for (const { from, to, isCompressed } of spans.sort((a, b) => a.from - b.from)) {
    const durationMs = isCompressed
      ? Math.min(COMPRESSED_GAP_MS, (to - from) * rate * slowdown)
      : (to - from) * rate * slowdown;
    segments.push({ from, to, fromMs: ms, toMs: ms + durationMs, isCompressed });
    ms += durationMs;
  }
  return createPiecewiseScale(segments, end);
}

function findGaps(busySpans: readonly Span[], end: Micros): Span[] {
  const gaps: Span[] = [];
  let at = 0;
  for (const { from, to } of busySpans) {
    if (from > at) gaps.push({ from: at, to: from });
    at = Math.max(at, to);
  }
  if (end > at) gaps.push({ from: at, to: end });
  return gaps;
}

export function createPiecewiseScale(segments: readonly TimeSegment[], end: Micros): TimeScale {
  const last = segments.at(-1) as TimeSegment;
  const lengthMs = last.toMs;
  return {
    segments,
    start: (segments[0] as TimeSegment).from,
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
