import { describe, expect, it } from 'vitest';
import type { TimeScale } from '#/player';
import { axisOf, eventPlaces, pageOf, ticksOf, wholeStretches } from './axis';

const place = { width: 640, left: 90, right: 630 };

/** Pieces as [from, to, length in ms, folded], in milliseconds of virtual time. */
function filmOf(
  ...parts: readonly (readonly [from: number, to: number, ms: number, folded?: boolean])[]
): TimeScale {
  let ms = 0;
  const pieces = parts.map(([from, to, takes, folded = false]) => {
    ms += takes;
    return { from: from * 1000, to: to * 1000, fromMs: ms - takes, toMs: ms, isCompressed: folded };
  });
  const last = pieces.at(-1) as (typeof pieces)[number];
  const between = (a: number, b: number, share: number) => a + (b - a) * share;
  return {
    ...{ segments: pieces, end: last.to, lengthMs: ms },
    msAt: (at) => {
      const p = pieces.find(({ to }) => at <= to) ?? last;
      return between(p.fromMs, p.toMs, (at - p.from) / (p.to - p.from));
    },
    timeAt: (shown) => {
      const p = pieces.find(({ toMs }) => shown <= toMs) ?? last;
      return between(p.from, p.to, (shown - p.fromMs) / (p.toMs - p.fromMs));
    },
  };
}

const plain = filmOf([0, 210, 5_000]);
const folded = filmOf([0, 390, 450, true], [390, 500, 4_000], [500, 900, 450, true], [900, 1_000, 4_000]);

describe('a time axis', () => {
  it('shows a whole run, with a little room after it', () => {
    const axis = axisOf(plain, place);
    expect(axis.x(0)).toBe(90);
    expect(axis.end).toBeGreaterThan(540);
    expect(axis.end).toBeLessThan(600);
    expect(axis.timeAt(axis.x(123_000))).toBeCloseTo(123_000, 3);
  });

  it('gives a stretch as much room as it is watched, and tears it where it is folded', () => {
    const axis = axisOf(folded, place);
    expect(axis.x(500_000) - axis.x(390_000)).toBeCloseTo(axis.x(1_000_000) - axis.x(900_000), 3);
    expect(axis.folds).toHaveLength(2);
    expect(axisOf(plain, place).folds).toEqual([]);
  });

  it('is torn by few folds, and never so that they hide what happens between them', () => {
    expect(axisOf(folded, place).tears).toHaveLength(2);
    for (let count = 1; count <= 60; count++) {
      const moments = Array.from({ length: count }, (_, i) => [
        [i * 100, i * 100 + 90, 450, true] as const,
        [i * 100 + 90, i * 100 + 100, 450] as const,
      ]);
      for (const width of [300, 640, 1_200]) {
        const { folds, tears } = axisOf(filmOf(...moments.flat()), { width, left: 60, right: width - 10 });
        expect([0, folds.length]).toContain(tears.length);
        expect(tears.length * 18).toBeLessThan(width / 4);
      }
    }
  });

  it('scrolls by pages when zoomed in', () => {
    expect(pageOf(plain, 200_000, 1).fromMs).toBe(0);
    const sight = pageOf(plain, 200_000, 4);
    const x = axisOf(plain, place, sight).x(200_000);
    expect(x).toBeGreaterThan(90);
    expect(x).toBeLessThan(630);
  });
});

describe('the words under it', () => {
  it('are round moments with one unit', () => {
    expect(ticksOf(plain, axisOf(plain, place)).map(({ text }) => text)).toEqual([
      ...['0', '50', '100', '150', '200 ms'],
    ]);
  });

  it('never stand on one another, nor in a fold', () => {
    for (const timeScale of [plain, folded]) {
      for (const width of [240, 358, 640, 1_200]) {
        const ticks = ticksOf(timeScale, axisOf(timeScale, { width, left: 60, right: width - 7 }));
        expect(ticks.length).toBeGreaterThan(1);
        ticks.forEach(({ x, at }, i) => {
          expect(x - (ticks[i - 1]?.x ?? Number.NEGATIVE_INFINITY)).toBeGreaterThan(30);
          const within = timeScale.segments.filter((p) => at >= p.from && at <= p.to);
          expect(within.some((p) => !p.isCompressed) || at > timeScale.end).toBe(true);
        });
      }
    }
  });
});

it('marks events that have been, and no more than can be told apart', () => {
  const axis = axisOf(plain, place);
  expect(eventPlaces([0, 10_000, 60_000, 110_000], 3, axis)).toHaveLength(2);
  const many = Array.from({ length: 100_000 }, (_, i) => i * 2);
  expect(eventPlaces(many, many.length, axis).length).toBeLessThan(90);
});

it('says where words can stand without being torn by a fold', () => {
  const tears = [
    { x1: 100, x2: 140 },
    { x1: 300, x2: 310 },
  ];
  expect(wholeStretches({ tears }, 50, 400)).toEqual([
    { x1: 50, x2: 111 },
    { x1: 129, x2: 296 },
    { x1: 314, x2: 400 },
  ]);
  expect(wholeStretches({ tears }, 150, 250)).toEqual([{ x1: 150, x2: 250 }]);
  expect(wholeStretches({ tears }, 112, 128)).toEqual([]);
});
