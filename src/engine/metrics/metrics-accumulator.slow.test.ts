import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Micros } from '#/engine/sim';
import type { NodeLoad } from './buckets';
import {
  backend,
  computeFakeMetrics,
  createFakeAccumulator,
  frontend,
  type TimedReading,
  toEntries,
  user,
} from './fake-meter.fixture';
import { createMetricsAccumulator, getDefaultBucketWidth } from './metrics-accumulator';

const WIDTH_US = 1000;
const getFrontendLoad = (readings: readonly TimedReading[], bucketIndex: number, untilUs = 3000): NodeLoad =>
  computeFakeMetrics(readings, untilUs).buckets[bucketIndex]?.nodes[frontend] as NodeLoad;

describe('bucket', () => {
  it('includes its start and excludes its end', () => {
    const readings: TimedReading[] = [
      [0, 'onArrival', frontend],
      [999, 'onArrival', frontend],
      [1000, 'onArrival', frontend],
      [2500, 'onCallStart', user],
    ];
    const { buckets } = computeFakeMetrics(readings, 3000);
    expect(
      buckets.map((s) => [s.fromUs, s.toUs, s.nodes[frontend]?.arrived, s.nodes[user]?.callsStarted]),
    ).toEqual([
      [0, 1000, 2, 0],
      [1000, 2000, 1, 0],
      [2000, 3000, 0, 1],
    ]);
  });

  it('is complete once its time has passed, even without entries', () => {
    const readings: TimedReading[] = [[0, 'onCallStart', user]];
    expect(
      [0, 999, 1000, 1999, 2000, 5500].map((t) => computeFakeMetrics(readings, t).buckets.length),
    ).toEqual([0, 0, 1, 1, 2, 5]);
  });

  it('splits queue and work time at its boundaries', () => {
    const readings: TimedReading[] = [
      [0, 'onWorkerCount', frontend, 2],
      [400, 'onArrival', frontend],
      [400, 'onWorkStart', frontend, 0],
      [600, 'onArrival', frontend],
      [1500, 'onWorkStart', frontend, 900],
      [2200, 'onWorkEnd', frontend, 1800, false],
      [2700, 'onWorkEnd', frontend, 1200, true],
    ];
    const pickTimeFields = ({
      queueMean,
      queueMax,
      busyUs,
      capacityUs,
      saturation,
      workedUs,
      wastedUs,
    }: NodeLoad) => ({
      queueMean,
      queueMax,
      busyUs,
      capacityUs,
      saturation,
      workedUs,
      wastedUs,
    });
    expect([0, 1, 2].map((bucketIndex) => pickTimeFields(getFrontendLoad(readings, bucketIndex)))).toEqual([
      {
        queueMean: 0.4,
        queueMax: 1,
        busyUs: 600,
        capacityUs: 2000,
        saturation: 0.3,
        workedUs: 0,
        wastedUs: 0,
      },
      {
        queueMean: 0.5,
        queueMax: 1,
        busyUs: 1500,
        capacityUs: 2000,
        saturation: 0.75,
        workedUs: 0,
        wastedUs: 0,
      },
      {
        queueMean: 0,
        queueMax: 0,
        busyUs: 900,
        capacityUs: 2000,
        saturation: 0.45,
        workedUs: 3000,
        wastedUs: 1800,
      },
    ]);
  });

  it('does not count requests started or rejected immediately as queued', () => {
    const readings: TimedReading[] = [
      [0, 'onWorkerCount', frontend, 1],
      [100, 'onArrival', frontend],
      [100, 'onWorkStart', frontend, 0],
      [200, 'onArrival', frontend],
      [200, 'onRejection', frontend, false],
    ];
    expect(getFrontendLoad(readings, 0)).toMatchObject({
      queueMax: 0,
      queueMean: 0,
      rejected: 1,
      started: 1,
    });
  });

  it('counts removed workers until they finish, and added workers from then on', () => {
    const readings: TimedReading[] = [
      [0, 'onWorkerCount', frontend, 1],
      [0, 'onArrival', frontend],
      [0, 'onWorkStart', frontend, 0],
      [200, 'onWorkerCount', frontend, 0],
      [500, 'onWorkEnd', frontend, 500, true],
      [800, 'onWorkerCount', frontend, 3],
    ];
    expect(getFrontendLoad(readings, 0)).toMatchObject({ busyUs: 500, capacityUs: 200 + 300 + 600 });
  });

  it('clears the queue and running work on a crash', () => {
    const readings: TimedReading[] = [
      [0, 'onWorkerCount', frontend, 1],
      [0, 'onArrival', frontend],
      [0, 'onWorkStart', frontend, 0],
      [0, 'onArrival', frontend],
      [300, 'crash', frontend],
    ];
    expect(getFrontendLoad(readings, 0)).toMatchObject({ queueMean: 0.3, busyUs: 300, finished: 0 });
    expect(getFrontendLoad(readings, 1)).toMatchObject({ queueMean: 0, busyUs: 0, capacityUs: 1000 });
  });

  it('reports breaker states at its end', () => {
    const readings: TimedReading[] = [
      [100, 'onBreakerChange', frontend, backend, 'open'],
      [1100, 'onBreakerChange', frontend, backend, 'half-open'],
      [1200, 'onBreakerChange', frontend, backend, 'closed'],
    ];
    expect([0, 1].map((bucketIndex) => getFrontendLoad(readings, bucketIndex).breakers)).toEqual([
      { back: 'open' },
      { back: 'closed' },
    ]);
  });
});

/** Requests at one node: arrival time, queue time, work time, and whether the work is useful. */
const requests = fc.array(
  fc.record({
    at: fc.nat(5000),
    waitUs: fc.nat(1500),
    workUs: fc.integer({ min: 1, max: 2500 }),
    useful: fc.boolean(),
  }),
  { maxLength: 30 },
);
type Requests = typeof requests extends fc.Arbitrary<infer T> ? T : never;

function toReadings(
  sample: Requests,
  workerCounts: readonly (readonly [Micros, number])[] = [],
): TimedReading[] {
  const readings = sample.flatMap(({ at: arrival, waitUs, workUs, useful }): TimedReading[] => [
    [arrival, 'onArrival', frontend],
    [arrival + waitUs, 'onWorkStart', frontend, waitUs],
    [arrival + waitUs + workUs, 'onWorkEnd', frontend, workUs, useful],
  ]);
  readings.push(
    ...workerCounts.map(
      ([changedAtUs, count]): TimedReading => [changedAtUs, 'onWorkerCount', frontend, count],
    ),
  );
  // Sort by time, keeping ties in order, so that no request starts before it arrives.
  return readings
    .map((reading, i) => ({ line: reading, i }))
    .sort((a, b) => a.line[0] - b.line[0] || a.i - b.i)
    .map((x) => x.line);
}

it('matches a naive count over every microsecond', () => {
  const workerChanges = fc.array(fc.tuple(fc.nat(6000), fc.nat(4)), { maxLength: 5 });
  fc.assert(
    fc.property(requests, workerChanges, (sample, workerCounts) => {
      const { buckets } = computeFakeMetrics(toReadings(sample, workerCounts), 10_000);
      const sortedCounts = [...workerCounts].sort((a, b) => a[0] - b[0]);
      for (const { fromUs, toUs, nodes } of buckets) {
        let [queue, busy, capacity, maxQueue] = [0, 0, 0, 0];
        for (let t = fromUs; t < toUs; t++) {
          const waiting = sample.filter((r) => r.at <= t && t < r.at + r.waitUs).length;
          const working = sample.filter((r) => r.at + r.waitUs <= t && t < r.at + r.waitUs + r.workUs).length;
          const workers = sortedCounts.filter(([changedAtUs]) => changedAtUs <= t).at(-1)?.[1] ?? 0;
          queue += waiting;
          busy += working;
          capacity += Math.max(workers, working);
          maxQueue = Math.max(maxQueue, waiting);
        }
        const finishedRequests = sample.filter((r) => {
          const end = r.at + r.waitUs + r.workUs;
          return end >= fromUs && end < toUs;
        });
        const sum = (subset: Requests) => subset.reduce((total, r) => total + r.workUs, 0);
        expect(nodes[frontend]).toMatchObject({
          queueMean: queue / WIDTH_US,
          queueMax: maxQueue,
          busyUs: busy,
          capacityUs: capacity,
          finished: finishedRequests.length,
          wasted: finishedRequests.filter((r) => !r.useful).length,
          workedUs: sum(finishedRequests),
          wastedUs: sum(finishedRequests.filter((r) => !r.useful)),
        });
      }
    }),
    { numRuns: 40 },
  );
});

describe('MetricsAccumulator', () => {
  it('is not changed by reading ahead', () => {
    fc.assert(
      fc.property(requests, fc.nat(), (sample, splitSeed) => {
        const entries = toEntries(toReadings(sample));
        const splitIndex = entries.length === 0 ? 0 : splitSeed % entries.length;
        const uninterrupted = createFakeAccumulator(WIDTH_US);
        for (const entry of entries) uninterrupted.addEntry(entry);
        const state = createFakeAccumulator(WIDTH_US);
        for (const entry of entries.slice(0, splitIndex)) state.addEntry(entry);
        state.getMetrics(9_000);
        for (const entry of entries.slice(splitIndex)) state.addEntry(entry);
        expect(state.getMetrics(10_000)).toEqual(uninterrupted.getMetrics(10_000));
      }),
    );
  });

  it('shares completed buckets and reuses its result until one is added', () => {
    const state = createFakeAccumulator(WIDTH_US);
    for (const entry of toEntries([
      [10, 'onCallStart', user],
      [2500, 'onCallStart', user],
    ]))
      state.addEntry(entry);
    const before = state.getMetrics(2500);
    expect(state.getMetrics(2999)).toBe(before);
    expect(state.getMetrics(4000)).toBe(state.getMetrics(4100));
    const [later] = toEntries([[7000, 'onCallStart', user]]);
    if (later) state.addEntry(later);
    expect(state.getMetrics(7000).buckets[0]).toBe(before.buckets[0]);
    expect(state.getMetrics(7000).buckets).toHaveLength(7);
  });

  it('requires a valid width and a meter', () => {
    expect(() => createFakeAccumulator(0)).toThrow('must be a positive whole number');
    expect(() => createFakeAccumulator(1.5)).toThrow();
    expect(createMetricsAccumulator({}, { seed: 1, nodes: [], links: [] }, WIDTH_US)).toBeNull();
  });
});

it('chooses a round default width with at most 120 buckets', () => {
  expect([1, 60_000_000, 60_000_001, 25_000_000, 7_200_000_000].map(getDefaultBucketWidth)).toEqual([
    1_000, 500_000, 1_000_000, 500_000, 100_000_000,
  ]);
});
