import { expect, test } from 'vitest';
import { narrowPlayground, type Step } from '#/course/playground/playground';
import { getPlayground } from '#/course/playground/playgrounds.fixture';
import type { Slider } from '#/engine/running/running-system';
import { type CurveLine, describeLine, getSeries, listLines, readNumber } from './read-curve';

function readStep(slug: string, index: number) {
  const whole = getPlayground(slug);
  const step = whole.steps[index] as Step;
  const { system, meters } = narrowPlayground(whole, step);
  const lines = listLines(meters, whole.curves?.[step.id] ?? [], step.curve?.labels);
  return { system, lines, slider: system.sliders[step.curve?.slider ?? ''] as Slider };
}

test('a curve is painted and spoken only as far as the thumb has been', () => {
  const { lines, slider } = readStep('linearizability', 0);
  const line = lines[0] as CurveLine;
  expect(describeLine(line, getSeries(line, 0, [[40, 100]]), slider)).toBe(
    'impossible answers for Bob: 0 from 40 ms, up to 100 ms.',
  );
  expect(describeLine(line, getSeries(line, 0, [[40, 160]]), slider)).toBe(
    'impossible answers for Bob: 0 from 40 ms, 100 from 120 ms, up to 160 ms.',
  );
});

test('a shop that stays down has its healthy number beside it', () => {
  const { system, lines } = readStep('cascading', 0);
  expect(lines.map((line) => readNumber(system, line, 0, 60))).toMatchObject([
    { suffix: 'after an overload', isNone: false, reading: { text: '0' } },
    { suffix: 'from a healthy start', reading: { text: '100' } },
  ]);
});

test('no harm is “none seen”, and clients that fare differently aren’t pooled', () => {
  const { system, lines } = readStep('cap', 1);
  const line = lines[0] as CurveLine;
  expect(readNumber(system, line, 1, 400).isNone).toBe(true);
  const lopsided = { ...line, points: [{ at: 0, readings: [{ value: 50, parts: [0, 50] }] }] };
  expect(readNumber(system, lopsided, 0, 0).reading.parts).toEqual([
    { label: 'Alice', value: 0 },
    { label: 'Bob', value: 50 },
  ]);
});

test('no two lines of a curve look alike', () => {
  const meters = ['a', 'b', 'c'].map((gauge) => ({ type: 'gauge', gauge, label: gauge }) as const);
  const harm = { value: 1, isHarm: true };
  const lines = listLines(meters, [[{ at: 0, readings: [[harm, harm, harm]] }]]);
  expect(new Set(lines.map(({ look }) => look)).size).toBe(3);
  expect(lines.map(({ tone }) => tone)).toEqual(['failed', 'failed', 'failed']);
});
