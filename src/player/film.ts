/**
 * The film of a run: which moment is shown after how much watching. A message that is taught is in sight long enough to
 * be read, a whole run takes some seconds, and time in which nothing happens is folded to get there. Time axes and playing
 * go by the same film, so that the head always moves at one speed.
 */

import type { Entry, Json, Micros } from '#/sim';

/** A stretch of virtual time and of watching, in milliseconds. */
export interface Piece {
  readonly from: Micros;
  readonly to: Micros;
  readonly fromMs: number;
  readonly toMs: number;
  /** Nothing happens in it, and most of it is left out. */
  readonly folded: boolean;
}

export interface Film {
  readonly pieces: readonly Piece[];
  /** The last moment worth watching. */
  readonly end: Micros;
  readonly lengthMs: number;
  /** After how much watching a moment is shown. */
  readonly msAt: (at: Micros) => number;
  /** The moment shown after so much watching; not a whole number. */
  readonly timeAt: (ms: number) => Micros;
}

/** How long a message is in sight, at least. */
const MESSAGE_MS = 600;
const SHORTEST_MS = 5_000;
const LONGEST_MS = 15_000;
/** What a fold takes, and what a gap must take to be worth one. */
const FOLD_MS = 450;
const WORTH_FOLDING_MS = 1_300;
/** Around what happens in no time, so much of it is not folded. */
const MARGIN_MS = 150;

interface Span {
  readonly from: Micros;
  readonly to: Micros;
}

export interface Watched {
  readonly traces: readonly (readonly Entry[])[];
  readonly end: Micros;
  readonly folds: boolean;
  /** Messages that say nothing new. */
  readonly isRoutine: (message: { readonly kind: string; readonly body: Json }) => boolean;
}

export function filmOf({ traces, end, folds, isRoutine }: Watched): Film {
  const flights = traces.flatMap((trace) => flightsOf(trace, end, isRoutine));
  const moments = traces.flatMap((trace) =>
    trace.filter(({ at, type }) => at <= end && isNews(type)).map(({ at }) => at),
  );
  const shortest = flights.reduce(
    (least, { from, to }) => (to > from ? Math.min(least, to - from) : least),
    end || 1,
  );
  // Milliseconds of watching a microsecond takes.
  const wanted = MESSAGE_MS / Math.max(1, shortest);
  const plainMs = end * wanted;
  if (!folds || plainMs <= LONGEST_MS) {
    return linear(end, Math.min(LONGEST_MS, Math.max(SHORTEST_MS, plainMs)));
  }
  const busy = merged(
    [...flights, ...moments.map((at) => ({ from: at, to: at }))],
    MARGIN_MS / wanted,
    (WORTH_FOLDING_MS - 2 * MARGIN_MS) / wanted,
    end,
  );
  return fitted(busy, end, wanted);
}

/** One speed from beginning to end. */
export function linear(end: Micros, lengthMs: number): Film {
  return filmFrom([{ from: 0, to: Math.max(1, end), fromMs: 0, toMs: lengthMs, folded: false }], end);
}

const isNews = (type: Entry['type']): boolean =>
  type === 'completed' ||
  type === 'invoked' ||
  type === 'crashed' ||
  type === 'restarted' ||
  type === 'command' ||
  type === 'persisted' ||
  type === 'note';

function flightsOf(trace: readonly Entry[], end: Micros, isRoutine: Watched['isRoutine']): Span[] {
  const found: Span[] = [];
  const open = new Map<string, Micros>();
  for (const entry of trace) {
    if (entry.at > end) break;
    if (!('copy' in entry)) continue;
    const name = `${entry.from} ${entry.to} ${entry.kind} ${entry.nth} ${entry.copy}`;
    if (entry.type === 'sent') {
      if (!isRoutine(entry)) open.set(name, entry.at);
    } else if (entry.type === 'duplicated' || entry.type === 'released') open.set(name, entry.at);
    else if (entry.type === 'delivered' || entry.type === 'dropped' || entry.type === 'held') {
      const from = open.get(name);
      if (from !== undefined) found.push({ from, to: entry.at });
      open.delete(name);
    }
  }
  for (const from of open.values()) found.push({ from, to: end });
  return found;
}

/** Spans with a margin around them, joined where what is between them is not worth folding. */
function merged(spans: readonly Span[], margin: number, join: number, end: Micros): Span[] {
  const sorted = spans
    .map(({ from, to }) => ({ from: Math.max(0, from - margin), to: Math.min(end, to + margin) }))
    .sort((a, b) => a.from - b.from);
  const found: { from: Micros; to: Micros }[] = [];
  for (const span of sorted) {
    const last = found.at(-1);
    if (last && span.from - last.to <= join) last.to = Math.max(last.to, span.to);
    else found.push({ ...span });
  }
  return found;
}

/** The busy spans at one speed and the rest folded; quicker where that would still take too long. */
function fitted(busy: readonly Span[], end: Micros, wanted: number): Film {
  const gaps = gapsOf(busy, end);
  const busyUs = busy.reduce((sum, { from, to }) => sum + to - from, 0);
  const foldsMs = gaps.length * FOLD_MS;
  const rate = Math.min(wanted, Math.max(LONGEST_MS - foldsMs, LONGEST_MS / 2) / Math.max(1, busyUs));
  // Folds stay as short as they are: what makes a short film longer is what happens in it.
  const foldedMs = gaps.reduce((sum, { from, to }) => sum + Math.min(FOLD_MS, (to - from) * rate), 0);
  const slow = Math.max(1, (SHORTEST_MS - foldedMs) / Math.max(1, busyUs * rate));
  const pieces: Piece[] = [];
  let ms = 0;
  const all = [...busy.map((s) => ({ ...s, folded: false })), ...gaps.map((s) => ({ ...s, folded: true }))];
  for (const { from, to, folded } of all.sort((a, b) => a.from - b.from)) {
    const takes = folded ? Math.min(FOLD_MS, (to - from) * rate * slow) : (to - from) * rate * slow;
    pieces.push({ from, to, fromMs: ms, toMs: ms + takes, folded });
    ms += takes;
  }
  return filmFrom(pieces, end);
}

function gapsOf(busy: readonly Span[], end: Micros): Span[] {
  const gaps: Span[] = [];
  let at = 0;
  for (const { from, to } of busy) {
    if (from > at) gaps.push({ from: at, to: from });
    at = Math.max(at, to);
  }
  if (end > at) gaps.push({ from: at, to: end });
  return gaps;
}

function filmFrom(pieces: readonly Piece[], end: Micros): Film {
  const last = pieces.at(-1) as Piece;
  const lengthMs = last.toMs;
  return {
    pieces,
    end,
    lengthMs,
    msAt(at) {
      const piece = pieces.find(({ to }) => at <= to) ?? last;
      const share = (at - piece.from) / Math.max(1, piece.to - piece.from);
      return piece.fromMs + share * (piece.toMs - piece.fromMs);
    },
    timeAt(ms) {
      const piece = pieces.find(({ toMs }) => ms <= toMs) ?? last;
      const share = (ms - piece.fromMs) / Math.max(1e-9, piece.toMs - piece.fromMs);
      return piece.from + share * (piece.to - piece.from);
    },
  };
}
