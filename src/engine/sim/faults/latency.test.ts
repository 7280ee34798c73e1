import { describe, expect, it } from 'vitest';
import { hashStreamName, Purpose } from '../rng';
import { EXPONENTIAL_256, type Latency, PARETO_256, PARETO_TAIL_SCALE, sampleLatency } from './latency';

// Property tests are slow on a busy machine.
const SCALE = 65_536;

describe('the quantile tables', () => {
  const indexes = Array.from({ length: 256 }, (_, i) => i);

  it('match −ln(1 − i/256), rounded', () => {
    const closedForm = indexes.map((i) => Math.round(-Math.log(1 - i / 256) * SCALE));
    expect(EXPONENTIAL_256.slice(0, 256)).toEqual(closedForm.map((q) => q + 0));
  });

  it('match (1 − i/256)^(−2/3), rounded', () => {
    expect(PARETO_256.slice(0, 256)).toEqual(
      indexes.map((i) => Math.round((1 - i / 256) ** (-2 / 3) * SCALE)),
    );
    expect(PARETO_TAIL_SCALE).toBe(Math.round(256 ** (2 / 3) * SCALE));
  });

  it('repeat their last entry, since the tail is redrawn', () => {
    expect([EXPONENTIAL_256.length, EXPONENTIAL_256[256]]).toEqual([257, EXPONENTIAL_256[255]]);
    expect([PARETO_256.length, PARETO_256[256]]).toEqual([257, PARETO_256[255]]);
  });

  it('give the exponential mean within 0.1% and the second moment within 0.2%', () => {
    // Linear interpolation overestimates a convex curve, so the errors do not cancel.
    let [mean, secondMoment] = [0, 0];
    for (let i = 0; i < 255; i++) {
      const [a, b] = [EXPONENTIAL_256[i] as number, EXPONENTIAL_256[i + 1] as number];
      mean += (a + b) / 2 / 256;
      secondMoment += (a * a + a * b + b * b) / 3 / 256;
    }
    // The tail is the last entry plus a fresh sample.
    const last = EXPONENTIAL_256[255] as number;
    mean = (mean + last / 256) / (255 / 256);
    secondMoment = (secondMoment + (last * last + 2 * last * mean) / 256) / (255 / 256);
    expect(Math.abs(mean / SCALE - 1)).toBeLessThan(0.001);
    expect(Math.abs(secondMoment / (2 * SCALE * SCALE) - 1)).toBeLessThan(0.002);
  });

  it('no longer match the formula if an entry is off by one', () => {
    const corrupted = EXPONENTIAL_256.with(100, (EXPONENTIAL_256[100] as number) + 1);
    expect(corrupted[100]).not.toBe(Math.round(-Math.log(1 - 100 / 256) * SCALE));
  });
});

const SAMPLE_COUNT = 100_000;
const sampleMany = (latency: Latency, seed = 1): number[] =>
  Array.from({ length: SAMPLE_COUNT }, (_, i) =>
    sampleLatency(latency, seed, Purpose.latency, hashStreamName('a>b'), i),
  );

const quantile = (sorted: readonly number[], q: number): number =>
  sorted[Math.floor(q * sorted.length)] as number;

function getTolerance(q: number): number {
  if (q > 0.99) return 0.15;
  if (q > 0.9) return 0.05;
  return 0.03;
}

/**
 * Compares sample quantiles with a closed form. The tolerance is 3%; 5% at the 99th percentile, where
 * interpolation is coarse; and 15% at the 99.9th, which has only 100 samples above it.
 */
function hasQuantiles(values: readonly number[], closedForm: (q: number) => number): boolean {
  const sorted = [...values].sort((x, y) => x - y);
  return [0.1, 0.25, 0.5, 0.75, 0.9, 0.99, 0.999].every((q) => {
    const relativeError = Math.abs(quantile(sorted, q) - closedForm(q)) / closedForm(q);
    return relativeError < getTolerance(q);
  });
}

describe('sampleLatency', () => {
  const exponential = (q: number) => 20_000 - 10_000 * Math.log(1 - q);
  const pareto = (q: number) => 10_000 * (1 - q) ** (-2 / 3);

  it('always returns a constant latency', () => {
    expect(new Set(sampleMany({ profile: 'constant', us: 123 }))).toEqual(new Set([123]));
  });

  it('covers a uniform range evenly, including both ends', () => {
    const values = sampleMany({ profile: 'uniform', minUs: 5, maxUs: 14 });
    for (let us = 5; us <= 14; us++) {
      expect(values.filter((v) => v === us).length).toBeGreaterThan(SAMPLE_COUNT / 10 - 500);
    }
    expect(Math.max(...values)).toBe(14);
    expect(Math.min(...values)).toBe(5);
  });

  it('gives exponential quantiles above the minimum', () => {
    const values = sampleMany({ profile: 'exponential', minUs: 20_000, meanUs: 10_000 });
    expect(hasQuantiles(values, exponential)).toBe(true);
    expect(values.reduce((sum, v) => sum + v, 0) / SAMPLE_COUNT).toBeCloseTo(30_000, -3);
  });

  it('gives Pareto quantiles with shape 1.5, capped at 1,000 times the minimum', () => {
    const values = sampleMany({ profile: 'long-tailed', minUs: 10_000 });
    expect(hasQuantiles(values, pareto)).toBe(true);
    expect(Math.max(...values)).toBeLessThanOrEqual(10_000_000);
    expect(Math.max(...values)).toBeGreaterThan(1_000_000);
  });

  it('fails the quantile check for a different distribution', () => {
    expect(
      hasQuantiles(sampleMany({ profile: 'exponential', minUs: 20_000, meanUs: 11_000 }), exponential),
    ).toBe(false);
    expect(hasQuantiles(sampleMany({ profile: 'long-tailed', minUs: 10_000 }), exponential)).toBe(false);
  });

  it.each([
    { profile: 'uniform', minUs: 0, maxUs: 7_200_000_000 },
    { profile: 'exponential', minUs: 0, meanUs: 7_200_000_000 },
    { profile: 'long-tailed', minUs: 7_200_000_000 },
  ] as const)('returns safe integers for the largest $profile latency', (latency) => {
    for (const us of sampleMany(latency)) if (!Number.isSafeInteger(us) || us < 0) expect.fail(`${us}`);
  });
});
