/**
 * Where a moment stands on the page: an axis that is linear in the time it takes to watch a run, so that the head always
 * moves at one speed. Folded stretches are as short on it as they are in the time scale. Pure; CSS pixels.
 */

import type { TimeScale } from '#/player';
import type { Micros, NumberList } from '#/sim';
import { textWidth } from '../events/text-width';
import type { Viewport } from '../events/viewport';

/** From one place on the page to another. */
export interface Stretch {
  readonly x1: number;
  readonly x2: number;
}

export interface Axis extends Viewport {
  /** Where the last moment worth watching stands. */
  readonly end: number;
  /** Stretches in which nothing happens, wide enough to be seen. */
  readonly folds: readonly Stretch[];
  /** Those whose sign goes through the whole picture: all of them, or none where they are many. */
  readonly tears: readonly Stretch[];
  /** The same, in milliseconds of watching. */
  readonly msAt: (x: number) => number;
  readonly xAtMs: (ms: number) => number;
}

/** Room after the last moment, as a share of the time scale: for a word on how it ended. */
const AFTER = 0.15;
/** Narrower folds are passed over without a sign. */
const LEAST_FOLD = 8;
/** How far the sign of a fold reaches to each side of its middle. */
export const TORN = 9;
/** Signs that would hide more of the picture than this stand on the time axis alone. */
const MOST_TORN = 0.2;

export interface AxisPlace {
  readonly width: number;
  /** Where time begins and ends on the page. */
  readonly left: number;
  readonly right: number;
}

/** What is in sight of a time scale, in milliseconds of watching. */
export interface Sight {
  readonly fromMs: number;
  readonly lengthMs: number;
}

const wholeOf = (timeScale: TimeScale): Sight => ({
  fromMs: 0,
  lengthMs: timeScale.lengthMs * (1 + AFTER),
});

/** Turns like a page: the head is between 35 and 90 per cent of it, and the same moment always looks the same. */
export function pageOf(timeScale: TimeScale, at: Micros, zoom: number): Sight {
  const whole = wholeOf(timeScale);
  if (zoom <= 1) return whole;
  const lengthMs = whole.lengthMs / zoom;
  const page = Math.max(0, Math.floor((timeScale.msAt(at) / lengthMs - 0.35) / 0.55));
  return { fromMs: Math.min(page * lengthMs * 0.55, whole.lengthMs - lengthMs), lengthMs };
}

export function axisOf(
  timeScale: TimeScale,
  { width, left, right }: AxisPlace,
  sight: Sight = wholeOf(timeScale),
): Axis {
  const { fromMs, lengthMs } = sight;
  const perMs = (right - left) / lengthMs;
  const xAtMs = (ms: number) => left + (ms - fromMs) * perMs;
  const msAt = (x: number) => fromMs + (x - left) / perMs;
  const from = timeScale.timeAt(fromMs);
  const folds = timeScale.segments
    .filter(({ isCompressed }) => isCompressed)
    .map((piece) => ({ x1: Math.max(left, xAtMs(piece.fromMs)), x2: Math.min(right, xAtMs(piece.toMs)) }))
    .filter(({ x1, x2 }) => x2 - x1 >= LEAST_FOLD);
  return {
    ...{ width, left, right, from, xAtMs, msAt },
    length: timeScale.timeAt(fromMs + lengthMs) - from,
    x: (at) => xAtMs(timeScale.msAt(at)),
    timeAt: (x) => timeScale.timeAt(msAt(x)),
    end: xAtMs(timeScale.lengthMs),
    folds,
    tears: folds.length * 2 * TORN <= MOST_TORN * (right - left) ? folds : [],
  };
}

/** The stretches between two places on the axis that no fold tears: words that stand in one can be read. */
export function wholeStretches({ tears }: Pick<Axis, 'tears'>, x1: number, x2: number): readonly Stretch[] {
  const torn = tears.map((fold) => (fold.x1 + fold.x2) / 2).filter((x) => x + TORN > x1 && x - TORN < x2);
  const ends = [...torn.map((x) => x - TORN), x2];
  return [x1, ...torn.map((x) => x + TORN)]
    .map((from, i) => ({ x1: from, x2: ends[i] as number }))
    .filter((stretch) => stretch.x2 > stretch.x1);
}

/** What is written under a time axis: round moments, in pieces in which something happens, never on one another. */
const TICK_SIZE = 13;
const GAP = 22;

export interface Tick {
  readonly at: Micros;
  readonly x: number;
  readonly text: string;
}

const STEPS = [1, 2, 5];

/** 1, 2 and 5 times the powers of ten, from a tenth of a millisecond on. */
function* roundSteps(): Generator<Micros> {
  for (let power = 100; power < 1e12; power *= 10) for (const times of STEPS) yield power * times;
}

const grouped = (n: number): string => String(n).replace(/\B(?<!\.\d*)(?=(\d{3})+(?!\d))/g, ',');

/** One unit for a whole axis: seconds where each of its moments is a whole number of tenths. */
function textsOf(moments: readonly Micros[]): readonly string[] {
  const inSeconds = (moments.at(-1) ?? 0) >= 1_000_000 && moments.every((at) => at % 100_000 === 0);
  const [per, unit] = inSeconds ? [1_000_000, 's'] : [1_000, 'ms'];
  return moments.map((at, i) => `${grouped(at / per)}${i === moments.length - 1 ? ` ${unit}` : ''}`);
}

/** Multiples of a step within the pieces in which something happens. */
function momentsOf(timeScale: TimeScale, axis: Axis, step: Micros): readonly Micros[] {
  const found: Micros[] = [];
  const until = axis.from + axis.length;
  timeScale.segments.forEach((piece, i) => {
    if (piece.isCompressed) return;
    // After the last moment there is room, and time goes on in it.
    const to = i === timeScale.segments.length - 1 ? until : Math.min(piece.to, until);
    for (let at = Math.ceil(Math.max(piece.from, axis.from) / step) * step; at <= to; at += step) {
      found.push(at);
    }
  });
  return found;
}

const MOST = 200;

const half = (text: string): number => textWidth(text, TICK_SIZE) / 2;

function placed(moments: readonly Micros[], axis: Axis): readonly Tick[] {
  const texts = textsOf(moments);
  return moments.map((at, i) => ({ at, x: axis.x(at), text: texts[i] as string }));
}

const isClear = (ticks: readonly Tick[]): boolean =>
  ticks.every(({ x, text }, i) => {
    const next = ticks[i + 1];
    return !next || next.x - half(next.text) - (x + half(text)) >= GAP;
  });

/** The finest round step at which no two labels come near each other; between folds, where one has room. */
export function ticksOf(timeScale: TimeScale, axis: Axis): readonly Tick[] {
  const last = axis.width - half('000 ms');
  const fits = (at: Micros) => axis.x(at) <= last;
  if (timeScale.segments.some(({ isCompressed }) => isCompressed)) return sparse(timeScale, axis, fits);
  for (const step of roundSteps()) {
    if (axis.length / step > MOST) continue;
    const ticks = placed(momentsOf(timeScale, axis, step).filter(fits), axis);
    if (isClear(ticks)) return ticks;
  }
  return [];
}

/** The roundest moments choose first, and the others stand where there is room left. */
function sparse(timeScale: TimeScale, axis: Axis, fits: (at: Micros) => boolean): readonly Tick[] {
  const taken: { readonly at: Micros; readonly x: number; readonly half: number }[] = [];
  // Skipped time has no labels, so it doesn't count against fine ones.
  const shown = Math.min(
    axis.length,
    timeScale.segments.reduce((sum, { isCompressed, from, to }) => sum + (isCompressed ? 0 : to - from), 0),
  );
  for (const step of [...roundSteps()].reverse()) {
    if (step > axis.length || shown / step > MOST) continue;
    for (const at of momentsOf(timeScale, axis, step).filter(fits)) {
      // Any of them may come to be the last, which says the unit.
      const tick = { at, x: axis.x(at), half: half(`${grouped(at / 1_000)} m`) };
      if (taken.every((t) => Math.abs(t.x - tick.x) >= t.half + tick.half + 6)) taken.push(tick);
    }
  }
  const moments = taken.map(({ at }) => at).sort((a, b) => a - b);
  return placed(moments, axis);
}

/** Closer than this, marks of events would run into a bar. */
const APART = 7;

/** Where something has happened so far; one mark for what is too close to tell apart. */
export function eventPlaces(times: NumberList, count: number, axis: Axis): readonly number[] {
  const places: number[] = [];
  let i = 1;
  while (i < count) {
    const x = axis.x(times.at(i) as Micros);
    if (x > axis.right) break;
    if (x >= axis.left) places.push(Math.round(x * 10) / 10);
    i = firstAfter(times, i + 1, count, axis.timeAt(Math.max(x, axis.left - APART) + APART));
  }
  return places;
}

/** A long run has thousands of events to a mark. */
function firstAfter(times: NumberList, from: number, count: number, at: Micros): number {
  let [low, high] = [from, count];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((times.at(middle) as Micros) < at) low = middle + 1;
    else high = middle;
  }
  return low;
}
