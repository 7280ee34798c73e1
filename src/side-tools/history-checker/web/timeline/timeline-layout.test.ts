import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { History } from '#/engine/checkers';
import { parseInput } from '../../model/parse-input';
import { createDraft } from '../editor/draft';
import { parseDraftStrict, serializeDraft } from '../editor/draft-serialization';
import { findLinearizationPoints } from '../verdicts/annotations';
import {
  BAR_HEIGHT,
  FONT_SIZE,
  findLaneAt,
  fitView,
  getKeyboardStep,
  getTicks,
  isVisible,
  layoutTimeline,
  measureLabel,
  timeToX,
  xToTime,
} from './timeline-layout';

const createHistory = (...operations: readonly (readonly [string, number, number | null])[]): History => ({
  name: 'some',
  initial: null,
  operations: operations.map(([process, start, end], i) => ({
    process,
    type: 'write',
    value: i * 1111,
    start,
    end,
    outcome: end === null ? 'unknown' : 'ok',
  })),
});
const draft = createDraft(createHistory(['C1', 0, 4], ['C2', 2, 6], ['C1', 8, null]), 'register');

describe('the timeline layout', () => {
  it('converts between time and x', () => {
    const view = fitView(draft, 800);
    expect(xToTime(view, timeToX(view, 3.25))).toBeCloseTo(3.25);
    expect(timeToX(view, 5)).toBeGreaterThan(timeToX(view, 4));
  });
  it('keeps short operations that are far apart within a width that a browser can scroll', () => {
    const sparse = createDraft(createHistory(['C1', 0, 1e-300], ['C2', 1e30, null]), 'register');
    expect(layoutTimeline(sparse, fitView(sparse, 800)).width).toBeLessThan(2 ** 24);
  });
  it('gets no times from a link or a file whose difference overflows', () => {
    const open = (end: number) => {
      const history = createHistory(['C1', -end, end]);
      const file = JSON.stringify({ ops: history.operations });
      return [
        parseDraftStrict(serializeDraft(createDraft(history, 'register'))) !== null,
        parseInput(file).ok,
      ];
    };
    expect([open(1e18), open(1e308)]).toEqual([
      [true, true],
      [false, false],
    ]);
  });
  it('has one lane per process and one bar per operation, with pending bars reaching the right edge', () => {
    const { lanes, bars, width, height } = layoutTimeline(draft, fitView(draft, 800));
    expect(lanes.map((lane) => lane.process)).toEqual(['C1', 'C2']);
    expect(bars.map((bar) => [bar.op.id, bar.isOpen])).toEqual([
      [1, false],
      [2, false],
      [3, true],
    ]);
    expect(bars[2]?.x2).toBe(width);
    expect(height).toBeGreaterThan((lanes[1]?.top ?? 0) + BAR_HEIGHT);
    expect(findLaneAt(lanes, 5)?.process).toBe('C1');
    expect(findLaneAt(lanes, 5_000)?.process).toBe('C2');
  });
  it('fits a small history, and keeps the labels of a long one readable', () => {
    const smallLayout = layoutTimeline(draft, fitView(draft, 800));
    expect(smallLayout.width).toBeLessThanOrEqual(810);
    const manyOperations = Array.from({ length: 500 }, (_, i) => ['C1', i * 2, i * 2 + 1] as const);
    const longDraft = createDraft(createHistory(...manyOperations), 'register');
    const layout = layoutTimeline(longDraft, fitView(longDraft, 800));
    expect(layout.width).toBeGreaterThan(8_000);
    expect(layout.bars.every((bar) => bar.label !== null)).toBe(true);
  });
  it('never overlaps labels or lets them leave their bar, at any zoom', () => {
    const op = fc.tuple(
      fc.constantFrom('C1', 'C2'),
      fc.integer({ min: 0, max: 60 }),
      fc.integer({ min: 1, max: 9 }),
    );
    fc.assert(
      fc.property(
        fc.array(op, { minLength: 1, maxLength: 30 }),
        fc.integer({ min: 1, max: 60 }),
        (ops, scale) => {
          const sample = createDraft(
            createHistory(
              ...ops.map(([process, start, duration]) => [process, start, start + duration] as const),
            ),
            'register',
          );
          const { bars } = layoutTimeline(sample, { width: 0, labelWidth: 76, from: 0, scale });
          const boxes = bars.flatMap(({ label, text, y, x1, x2 }) => {
            if (!label) return [];
            const right = label.x + measureLabel(text);
            if (label.place === 'inside') expect([label.x >= x1, right <= x2]).toEqual([true, true]);
            return [
              {
                left: label.x,
                right,
                top: label.place === 'inside' ? y + 6 : y - FONT_SIZE - 6,
                height: FONT_SIZE,
              },
            ];
          });
          for (const [i, a] of boxes.entries()) {
            for (const b of boxes.slice(i + 1)) {
              const isSeparate =
                a.right <= b.left ||
                b.right <= a.left ||
                a.top + a.height <= b.top ||
                b.top + b.height <= a.top;
              expect(isSeparate).toBe(true);
            }
          }
        },
      ),
      { numRuns: 300 },
    );
  });
  it('stacks concurrent operations of one process', () => {
    const concurrent = createDraft(createHistory(['C1', 0, 8], ['C1', 2, 6], ['C1', 9, 10]), 'register');
    const { bars, lanes } = layoutTimeline(concurrent, { width: 0, labelWidth: 76, from: 0, scale: 30 });
    const [a, b, c] = bars.map((bar) => bar.y);
    expect(b).toBeGreaterThan((a ?? 0) + BAR_HEIGHT);
    expect(c).toBe(a);
    expect(lanes[0]?.height).toBeGreaterThan(2 * BAR_HEIGHT);
  });
  it('finds the bars in a viewport', () => {
    const { bars } = layoutTimeline(draft, { width: 0, labelWidth: 76, from: 0, scale: 100 });
    const visibleIds = (left: number, right: number) =>
      bars.filter((bar) => isVisible(bar, { left, right, top: 0, bottom: 900 })).map((bar) => bar.op.id);
    expect(visibleIds(0, 200)).toEqual([1]);
    expect(visibleIds(500, 700)).toEqual([2]);
    expect(visibleIds(2_000, 3_000)).toEqual([]);
    expect(bars.filter((bar) => isVisible(bar, { left: 0, right: 900, top: 90, bottom: 900 }))).toHaveLength(
      1,
    );
  });
  it('uses round steps, and integers if all times are integers', () => {
    expect(getKeyboardStep(draft, { width: 0, labelWidth: 76, from: 0, scale: 300 })).toBe(1);
    const fractional = createDraft(createHistory(['C1', 0.5, 1.5]), 'register');
    expect(getKeyboardStep(fractional, { width: 0, labelWidth: 76, from: 0, scale: 300 })).toBe(0.02);
  });
  it('puts ticks at round times with enough space between them', () => {
    const view = { width: 0, labelWidth: 76, from: 0, scale: 30 };
    const ticks = getTicks(view, { left: 0, right: 800, top: 0, bottom: 0 }, 800);
    expect(ticks.slice(0, 3)).toEqual([0, 5, 10]);
    expect(ticks.length).toBeLessThan(12);
  });
});

describe('findLinearizationPoints', () => {
  const op = (start: number, end: number | null) => ({ start, end });
  it('returns increasing points inside their operations', () => {
    const order = [op(0, 9), op(2, 5), op(1, 4), op(3, null)];
    const points = findLinearizationPoints(order) ?? [];
    expect(points).toHaveLength(4);
    points.forEach((at, i) => {
      expect(at).toBeGreaterThanOrEqual(order[i]?.start ?? 0);
      expect(at).toBeLessThanOrEqual(order[i]?.end ?? 99);
      expect(at).toBeGreaterThanOrEqual(points[i - 1] ?? 0);
    });
  });
  it('returns null for an order that contradicts real time', () => {
    expect(findLinearizationPoints([op(5, 6), op(0, 1)])).toBeNull();
  });
});
