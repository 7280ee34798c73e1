import { describe, expect, it } from 'vitest';
import { createTimeScale } from './time-scale';

describe('the time scale of a try', () => {
  const flights = [
    [10_000, 20_000],
    [800_000, 810_000],
  ] as const;
  const scale = createTimeScale(flights.flat(), 820_000, 10_000);

  it('fast-forwards a long wait, but never a message in flight', () => {
    expect(scale.lengthMs).toBeLessThan(7_000);
    for (const [from, to] of flights) expect(scale.msAt(to) - scale.msAt(from)).toBeCloseTo(1_000);
  });

  it('converts playback time back to the same virtual time', () => {
    for (const at of [0, 15_000, 400_000, 805_000, 820_000])
      expect(scale.timeAt(scale.msAt(at))).toBeCloseTo(at, 3);
  });
});
