import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createClock, monotonicAt, wallAt } from './physical-clock';
import { INITIAL_ORACLE, nextTimestamp, recoverOracle } from './timestamp-oracle';
import {
  commitTimestamp,
  commitWaitUs,
  compareIntervals,
  epsilonAfter,
  hasPassed,
  intervalAt,
  isCommitVisible,
  isInFuture,
} from './true-time';

const ppm = fc.integer({ min: 0, max: 900_000 });

describe('a TrueTime interval', () => {
  it('contains the true time for any clock within its bounds', () => {
    fc.assert(
      fc.property(
        fc.nat(1_000_000),
        ppm,
        fc.nat(7_000_000_000),
        fc.nat(),
        fc.nat(),
        (boundUs, maxDriftPpm, at, offsetSeed, driftSeed) => {
          const offset = (offsetSeed % (2 * boundUs + 1)) - boundUs;
          const drift = (driftSeed % (2 * maxDriftPpm + 1)) - maxDriftPpm;
          const clock = createClock(offset, drift);
          const epsilon = epsilonAfter({ boundUs, driftPpm: maxDriftPpm }, monotonicAt(clock, at));
          const now = intervalAt(wallAt(clock, at), epsilon);
          // Clock readings are rounded down to whole microseconds.
          expect(now.earliest).toBeLessThanOrEqual(at);
          expect(now.latest + 1).toBeGreaterThanOrEqual(at);
        },
      ),
    );
  });
  it('misses the true time if the drift exceeds its bound', () => {
    const clock = createClock(0, 300);
    const now = intervalAt(
      wallAt(clock, 10_000_000),
      epsilonAfter({ boundUs: 0, driftPpm: 200 }, 10_000_000),
    );
    expect(now.earliest).toBeGreaterThan(10_000_000);
  });
  it('classifies a time as past, future or uncertain', () => {
    const now = intervalAt(100, 10);
    expect([89, 90, 100, 110, 111].map((t) => [hasPassed(now, t), isInFuture(now, t)])).toEqual([
      [true, false],
      [false, false],
      [false, false],
      [false, false],
      [false, true],
    ]);
  });
  it('is ordered only against intervals that it does not overlap', () => {
    expect(compareIntervals(intervalAt(10, 4), intervalAt(20, 5))).toBe(-1);
    expect(compareIntervals(intervalAt(20, 5), intervalAt(10, 4))).toBe(1);
    expect(compareIntervals(intervalAt(10, 5), intervalAt(20, 5))).toBe(null);
    expect(compareIntervals(intervalAt(10, 5), intervalAt(10, 5))).toBe(null);
    expect(compareIntervals(intervalAt(10, 0), intervalAt(10, 0))).toBe(0);
  });
});

describe('commit wait', () => {
  it('puts the timestamp between the start and the visibility of a commit, unlike a shorter wait', () => {
    fc.assert(
      fc.property(fc.nat(1000), fc.nat(), fc.nat(), fc.nat(1_000_000), (epsilon, x, y, at) => {
        const toClockError = (n: number) => (n % (2 * epsilon + 1)) - epsilon;
        const wall = (t: number, off: number) => intervalAt(t + toClockError(off), epsilon);
        const timestamp = commitTimestamp(wall(at, x));
        const visibleAt = at + commitWaitUs(epsilon);
        expect(isCommitVisible(wall(visibleAt, x), timestamp)).toBe(true);
        expect(isCommitVisible(wall(visibleAt - 1, x), timestamp)).toBe(false);
        expect(timestamp).toBeGreaterThanOrEqual(at);
        expect(timestamp).toBeLessThan(visibleAt);
        // A later commit at any node gets a larger timestamp.
        expect(commitTimestamp(wall(visibleAt, y))).toBeGreaterThan(timestamp);
      }),
    );
    const early = commitTimestamp(intervalAt(100 + 10, 10));
    expect(commitTimestamp(intervalAt(119 - 10, 10))).toBeLessThan(early);
  });
});

describe('the timestamp oracle', () => {
  it('never repeats a timestamp across crashes', () => {
    fc.assert(
      fc.property(
        fc.array(fc.boolean(), { maxLength: 80 }),
        fc.integer({ min: 1, max: 9 }),
        (crashes, block) => {
          let [oracle, disk] = [INITIAL_ORACLE, 0];
          const issued: number[] = [];
          for (const crash of crashes) {
            if (crash) oracle = recoverOracle(disk);
            const next = nextTimestamp(oracle, block);
            disk = next.persist ?? disk;
            oracle = next.oracle;
            expect(next.timestamp).toBeLessThanOrEqual(disk);
            expect(next.timestamp).toBeGreaterThan(issued.at(-1) ?? 0);
            issued.push(next.timestamp);
          }
        },
      ),
    );
  });
  it('writes to disk once per block', () => {
    let oracle = INITIAL_ORACLE;
    let writes = 0;
    for (let i = 0; i < 100; i++) {
      const next = nextTimestamp(oracle, 10);
      oracle = next.oracle;
      if (next.persist !== null) writes++;
    }
    expect([oracle.last, writes]).toEqual([100, 10]);
  });
});
