import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { backend, computeFakeMetrics, frontend, type TimedReading, user } from './fake-meter.fixture';
import { measureNames, percentile } from './measures';
import { computeMeasure, computeTotals } from './totals';

describe('percentile', () => {
  it('matches the nearest rank in the merged list', () => {
    const lists = fc.array(fc.array(fc.nat(5_000), { maxLength: 40 }), { maxLength: 8 });
    fc.assert(
      fc.property(lists, fc.constantFrom(1, 500, 900, 990, 999, 1000), (input, perMille) => {
        const all = input.flat().sort((a, b) => a - b);
        const expected = all.find((_, i) => (i + 1) * 1000 >= perMille * all.length) ?? null;
        const sorted = input.map((list) => [...list].sort((a, b) => a - b));
        expect(percentile(sorted, perMille)).toBe(expected);
      }),
      { numRuns: 300 },
    );
  });
  it('returns a measured value, or null for no values', () => {
    expect([percentile([[7]], 500), percentile([[7]], 999), percentile([[]], 500)]).toEqual([7, 7, null]);
    expect(
      percentile(
        [
          [1, 2],
          [3, 4],
        ],
        500,
      ),
    ).toBe(2);
    expect(percentile([Array.from({ length: 1000 }, (_, i) => i)], 999)).toBe(998);
    expect(percentile([[7_200_000_000, 7_200_000_001]], 990)).toBe(7_200_000_001);
  });
});

/** Two calls: one succeeds and one times out. The work for the second is wasted, and a retry is rejected. */
const readings: TimedReading[] = [
  [0, 'onWorkerCount', frontend, 1],
  [100, 'onCallStart', user],
  [100, 'onAttempt', user, frontend, 1],
  [200, 'onArrival', frontend],
  [200, 'onWorkStart', frontend, 0],
  [300, 'onCallStart', user],
  [300, 'onAttempt', user, frontend, 1],
  [400, 'onArrival', frontend],
  [700, 'onWorkEnd', frontend, 500, true],
  [700, 'onWorkStart', frontend, 300],
  [900, 'onCallEnd', user, 'ok', 800],
  [1300, 'onCallEnd', user, 'unknown', 1000],
  [1700, 'onWorkEnd', frontend, 1000, false],
  [1800, 'onAttempt', user, frontend, 2],
  [1900, 'onArrival', frontend],
  [1900, 'onRejection', frontend, false],
];
const metrics = computeFakeMetrics(readings, 2000);

describe('computeTotals', () => {
  it('reports the users’ view and each node', () => {
    const { fromUs, toUs, users, nodes } = computeTotals(metrics, 0, 2000);
    expect([fromUs, toUs]).toEqual([0, 2000]);
    expect(users).toMatchObject({ callsStarted: 2, ok: 1, unknown: 1, tries: 3, retries: 1 });
    expect(users.values).toEqual({
      rate: 1000,
      errors: 0.5,
      saturation: null,
      p50: 0.8,
      p99: 0.8,
      'p99.9': 0.8,
      'queue depth': 0.15,
      goodput: 500,
      'wasted work': 1000 / 1500,
      tries: 1.5,
    });
    expect(nodes[frontend]?.values).toMatchObject({
      rate: 1500,
      errors: 1 / 3,
      saturation: 0.75,
      p50: null,
      goodput: 500,
      tries: 1.5,
    });
    expect(nodes[backend]?.values).toMatchObject({ rate: 0, errors: null, saturation: null, tries: null });
  });

  it('uses only buckets within the interval, and gives null if there are none', () => {
    expect(computeTotals(metrics, 500, 2000)).toMatchObject({ fromUs: 1000, toUs: 2000 });
    expect(computeTotals(metrics, 0, 1999).users.callsStarted).toBe(2);
    const emptyTotals = computeTotals(metrics, 100, 900);
    expect([emptyTotals.fromUs, emptyTotals.toUs]).toEqual([100, 100]);
    for (const name of measureNames) expect(emptyTotals.users.values[name]).toBeNull();
  });

  it('agrees with computeMeasure', () => {
    const all = computeTotals(metrics, 0, 2000);
    for (const name of measureNames) {
      expect(computeMeasure(metrics, name, 0, 2000)).toBe(all.users.values[name]);
      expect(computeMeasure(metrics, name, 0, 2000, frontend)).toBe(all.nodes[frontend]?.values[name]);
    }
    expect(() => computeMeasure(metrics, 'rate', 0, 2000, 'nobody' as never)).toThrow(
      'no node called nobody',
    );
  });
});
