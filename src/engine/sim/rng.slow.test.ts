import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bernoulli, draw, hashStreamName, Purpose, scaleToRange } from './rng';
import { Simulation } from './runtime/simulation';
import { scriptedProtocol } from './testing/scripted-protocol.fixture';
import { type ScriptedCall, scriptedConfig } from './testing/scripted-run.fixture';
import type { Entry } from './trace/entry';

// Property tests are slow on a busy machine.
describe('draw', () => {
  it('returns the same value for the same seed, purpose, stream and count', () => {
    expect(draw(1, Purpose.loss, hashStreamName('a>b'), 3)).toBe(
      draw(1, Purpose.loss, hashStreamName('a>b'), 3),
    );
  });

  it('returns a 32-bit integer that depends on all four arguments', () => {
    const base = [7, Purpose.latency, hashStreamName('a>b'), 0] as const;
    const others = [
      draw(8, base[1], base[2], base[3]),
      draw(base[0], Purpose.loss, base[2], base[3]),
      draw(base[0], base[1], hashStreamName('b>a'), base[3]),
      draw(base[0], base[1], base[2], 1),
    ];
    const random = draw(...base);
    for (const other of others) {
      expect(other).not.toBe(random);
      expect(Number.isInteger(other) && other >= 0 && other < 2 ** 32).toBe(true);
    }
  });

  it.each([1, 2, 99, -5, 2 ** 31 - 1])('is uniform over 64 bins with seed %i', (seed) => {
    const bins = new Array<number>(64).fill(0);
    const n = 64_000;
    for (let i = 0; i < n; i++) {
      const bin = scaleToRange(draw(seed, Purpose.choose, hashStreamName('node'), i), 64);
      bins[bin] = (bins[bin] as number) + 1;
    }
    const chi2 = bins.reduce((sum, count) => sum + (count - n / 64) ** 2 / (n / 64), 0);
    // With 63 degrees of freedom, χ² exceeds 120 once in 30,000 runs.
    expect(chi2).toBeLessThan(120);
    expect(chi2).toBeGreaterThan(25);
  });

  it('has no correlation between consecutive counts or between streams', () => {
    const drawCentered = (streamName: string, i: number) =>
      draw(3, Purpose.loss, hashStreamName(streamName), i) / 2 ** 32 - 0.5;
    let streamCorrelation = 0;
    let serialCorrelation = 0;
    const n = 20_000;
    for (let i = 0; i < n; i++) {
      streamCorrelation += drawCentered('a>b', i) * drawCentered('b>a', i) * 12;
      serialCorrelation += drawCentered('a>b', i) * drawCentered('a>b', i + 1) * 12;
    }
    expect(Math.abs(streamCorrelation / n)).toBeLessThan(0.03);
    expect(Math.abs(serialCorrelation / n)).toBeLessThan(0.03);
  });
});

it('bernoulli is monotonic in the probability', () => {
  const probability = fc.nat(1_000).map((n) => n / 1_000);
  fc.assert(
    fc.property(fc.nat(2 ** 32 - 1), probability, probability, (random, p, q) => {
      if (p <= q && bernoulli(random, p)) expect(bernoulli(random, q)).toBe(true);
    }),
  );
  expect(bernoulli(2 ** 32 - 1, 1)).toBe(true);
  expect(bernoulli(0, 0)).toBe(false);
});

/** Returns the entries about one link direction, without their ids. */
const getLinkEntries = (trace: readonly Entry[], from: string, to: string) =>
  trace
    .filter((e) => 'from' in e && e.from === from && e.to === to)
    .map(({ id, event, cause, ...fields }) => fields);

const traffic: ScriptedCall[] = [];
for (let i = 0; i < 40; i++) {
  traffic.push([i * 2_000, 'a', ['send', 'b', 'work'], ['send', 'c', 'work']]);
  traffic.push([i * 2_000 + 500, 'c', ['send', 'b', 'work', [['choose', 6]]]]);
}
const rules = {
  latency: { profile: 'uniform', minUs: 1_000, maxUs: 60_000 },
  loss: 0.2,
  duplicate: 0.2,
  reorder: 0.2,
} as const;

function independenceProperty(seedOffset: number) {
  return fc.property(fc.integer(), fc.nat(80_000), (seed, at) => {
    const extra: ScriptedCall = [at, 'b', ['send', 'a', 'extra']];
    const baseline = new Simulation(
      scriptedConfig(traffic, { nodes: 'abc', rules, seed }),
      scriptedProtocol,
    ).run();
    const withExtra = new Simulation(
      scriptedConfig([...traffic, extra], { nodes: 'abc', rules, seed: seed + seedOffset }),
      scriptedProtocol,
    ).run();
    for (const [from, to] of [
      ['a', 'b'],
      ['a', 'c'],
      ['c', 'b'],
    ] as const) {
      expect(getLinkEntries(withExtra.trace, from, to)).toEqual(getLinkEntries(baseline.trace, from, to));
    }
    const getChoices = (simulation: Simulation) =>
      simulation.trace.flatMap((e) => (e.type === 'chose' ? [e.value] : []));
    expect(getChoices(withExtra)).toEqual(getChoices(baseline));
  });
}

it('an extra message on one link does not change draws on other links', () => {
  fc.assert(independenceProperty(0), { numRuns: 100 });
});

it('the independence test fails if the seed changes', () => {
  expect(fc.check(independenceProperty(1), { numRuns: 5 }).failed).toBe(true);
});

it('raising the duplication rate adds copies without changing existing ones', () => {
  const getDeliveredCopies = (duplicate: number, seed: number) =>
    new Simulation(
      scriptedConfig(traffic, { nodes: 'abc', rules: { ...rules, loss: 0, duplicate }, seed }),
      scriptedProtocol,
    )
      .run()
      .trace.flatMap((e) =>
        e.type === 'delivered' && e.copy > 0 ? [`${e.at} ${e.nth}/${e.copy} ${e.from}>${e.to}`] : [],
      );
  fc.assert(
    fc.property(fc.integer(), (seed) => {
      const highRateCopies = getDeliveredCopies(0.6, seed);
      const lowRateCopies = getDeliveredCopies(0.2, seed);
      expect(highRateCopies).toEqual(expect.arrayContaining(lowRateCopies));
      expect(highRateCopies.length).toBeGreaterThan(lowRateCopies.length);
    }),
    { numRuns: 50 },
  );
});
