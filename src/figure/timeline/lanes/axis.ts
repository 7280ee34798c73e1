/**
 * Where a moment stands on the page: an axis that is linear in the time it takes to watch a run, so that the head always
 * moves at one speed. Folded stretches are as short on it as they are in the film. Pure; CSS pixels.
 */

import type { Micros } from '#/sim';
import type { Film } from '../../run';
import type { Frame } from '../tape/frame';

/** From one place on the page to another. */
export interface Stretch {
  readonly x1: number;
  readonly x2: number;
}

export interface Axis extends Frame {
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

/** Room after the last moment, as a share of the film: for a word on how it ended. */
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

/** What is in sight of a film, in milliseconds of watching. */
export interface Sight {
  readonly fromMs: number;
  readonly lengthMs: number;
}

export const wholeOf = (film: Film): Sight => ({ fromMs: 0, lengthMs: film.lengthMs * (1 + AFTER) });

/** Turns like a page: the head is between 35 and 90 per cent of it, and the same moment always looks the same. */
export function pageOf(film: Film, at: Micros, zoom: number): Sight {
  const whole = wholeOf(film);
  if (zoom <= 1) return whole;
  const lengthMs = whole.lengthMs / zoom;
  const page = Math.max(0, Math.floor((film.msAt(at) / lengthMs - 0.35) / 0.55));
  return { fromMs: Math.min(page * lengthMs * 0.55, whole.lengthMs - lengthMs), lengthMs };
}

export function axisOf(film: Film, { width, left, right }: AxisPlace, sight: Sight = wholeOf(film)): Axis {
  const { fromMs, lengthMs } = sight;
  const perMs = (right - left) / lengthMs;
  const xAtMs = (ms: number) => left + (ms - fromMs) * perMs;
  const msAt = (x: number) => fromMs + (x - left) / perMs;
  const from = film.timeAt(fromMs);
  const folds = film.pieces
    .filter(({ folded }) => folded)
    .map((piece) => ({ x1: Math.max(left, xAtMs(piece.fromMs)), x2: Math.min(right, xAtMs(piece.toMs)) }))
    .filter(({ x1, x2 }) => x2 - x1 >= LEAST_FOLD);
  return {
    ...{ width, left, right, from, xAtMs, msAt },
    length: film.timeAt(fromMs + lengthMs) - from,
    x: (at) => xAtMs(film.msAt(at)),
    timeAt: (x) => film.timeAt(msAt(x)),
    end: xAtMs(film.lengthMs),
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
