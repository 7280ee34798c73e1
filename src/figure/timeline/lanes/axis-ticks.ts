/** What is written under a time axis: round moments, in pieces in which something happens, never on one another. */

import type { Micros, Numbers } from '#/sim';
import type { Film } from '../../run';
import { textWidth } from '../tape/text-width';
import type { Axis } from './axis';

export const TICK_SIZE = 13;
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
function momentsOf(film: Film, axis: Axis, step: Micros): readonly Micros[] {
  const found: Micros[] = [];
  const until = axis.from + axis.length;
  film.pieces.forEach((piece, i) => {
    if (piece.folded) return;
    // After the last moment there is room, and time goes on in it.
    const to = i === film.pieces.length - 1 ? until : Math.min(piece.to, until);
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
export function ticksOf(film: Film, axis: Axis): readonly Tick[] {
  const last = axis.width - half('000 ms');
  const fits = (at: Micros) => axis.x(at) <= last;
  if (film.pieces.some(({ folded }) => folded)) return sparse(film, axis, fits);
  for (const step of roundSteps()) {
    if (axis.length / step > MOST) continue;
    const ticks = placed(momentsOf(film, axis, step).filter(fits), axis);
    if (isClear(ticks)) return ticks;
  }
  return [];
}

/** The roundest moments choose first, and the others stand where there is room left. */
function sparse(film: Film, axis: Axis, fits: (at: Micros) => boolean): readonly Tick[] {
  const taken: { readonly at: Micros; readonly x: number; readonly half: number }[] = [];
  // Skipped time has no labels, so it doesn't count against fine ones.
  const shown = Math.min(
    axis.length,
    film.pieces.reduce((sum, { folded, from, to }) => sum + (folded ? 0 : to - from), 0),
  );
  for (const step of [...roundSteps()].reverse()) {
    if (step > axis.length || shown / step > MOST) continue;
    for (const at of momentsOf(film, axis, step).filter(fits)) {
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
export function eventPlaces(times: Numbers, count: number, axis: Axis): readonly number[] {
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
function firstAfter(times: Numbers, from: number, count: number, at: Micros): number {
  let [low, high] = [from, count];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((times.at(middle) as Micros) < at) low = middle + 1;
    else high = middle;
  }
  return low;
}
