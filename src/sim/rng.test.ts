import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { bernoulli, draw, hashStreamName, Purpose, scaleToRange } from './rng';
import { Simulation } from './runtime/simulation';
import { scriptedProtocol } from './testing/scripted-protocol';
import { type ScriptedCall, scriptedConfig } from './testing/scripted-run';
import type { Entry } from './trace/entry';

// Property tests are slow on a busy machine.
vi.setConfig({ testTimeout: 60_000 });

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
    const unit = (l: string, i: number) => draw(3, Purpose.loss, hashStreamName(l), i) / 2 ** 32 - 0.5;
    let across = 0;
    let along = 0;
    const n = 20_000;
    for (let i = 0; i < n; i++) {
      across += unit('a>b', i) * unit('b>a', i) * 12;
      along += unit('a>b', i) * unit('a>b', i + 1) * 12;
    }
    expect(Math.abs(across / n)).toBeLessThan(0.03);
    expect(Math.abs(along / n)).toBeLessThan(0.03);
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
const entriesOnLink = (trace: readonly Entry[], from: string, to: string) =>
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

function independenceProperty(extraSeed: number) {
  return fc.property(fc.integer(), fc.nat(80_000), (seed, at) => {
    const extra: ScriptedCall = [at, 'b', ['send', 'a', 'extra']];
    const baseline = new Simulation(
      scriptedConfig(traffic, { nodes: 'abc', rules, seed }),
      scriptedProtocol,
    ).run();
    const withExtra = new Simulation(
      scriptedConfig([...traffic, extra], { nodes: 'abc', rules, seed: seed + extraSeed }),
      scriptedProtocol,
    ).run();
    for (const [from, to] of [
      ['a', 'b'],
      ['a', 'c'],
      ['c', 'b'],
    ] as const) {
      expect(entriesOnLink(withExtra.trace, from, to)).toEqual(entriesOnLink(baseline.trace, from, to));
    }
    const choicesOf = (simulation: Simulation) =>
      simulation.trace.flatMap((e) => (e.type === 'chose' ? [e.value] : []));
    expect(choicesOf(withExtra)).toEqual(choicesOf(baseline));
  });
}

it('an extra message on one link does not change draws on other links', () => {
  fc.assert(independenceProperty(0), { numRuns: 100 });
});

it('the independence test fails if the seed changes', () => {
  expect(fc.check(independenceProperty(1), { numRuns: 5 }).failed).toBe(true);
});

it('raising the duplication rate adds copies without changing existing ones', () => {
  const copies = (duplicate: number, seed: number) =>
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
      const many = copies(0.6, seed);
      const few = copies(0.2, seed);
      expect(many).toEqual(expect.arrayContaining(few));
      expect(many.length).toBeGreaterThan(few.length);
    }),
    { numRuns: 50 },
  );
});
