import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLosslessNumber, normalizeTimes } from './precise-numbers';

describe('isLosslessNumber', () => {
  it.each(['0', '-0', '1', '1.50', '0.1', '1e3', '1000e-3', '0.30000000000000004', '9007199254740992'])(
    'accepts %s',
    (text) => expect(isLosslessNumber(text)).toBe(true),
  );
  it.each(['9007199254740993', '1767348000000000001', '1767348000.000000001', '0.1000000000000000001'])(
    'rejects %s',
    (text) => expect(isLosslessNumber(text)).toBe(false),
  );
  it('accepts any printed double', () => {
    fc.assert(
      fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (n) => isLosslessNumber(String(n))),
    );
  });
});

describe('normalizeTimes', () => {
  it('leaves numbers and nulls unchanged', () => {
    expect(normalizeTimes([3, 1.5, null])).toEqual({ times: [3, 1.5, null], baseTime: null });
  });
  it('converts long timestamps to offsets from the earliest, in their finest unit', () => {
    expect(normalizeTimes(['1767348000000000900', '1767348000000000001', 1767348000000001000, null])).toEqual(
      {
        times: [899, 0, 999, null],
        baseTime: '1767348000000000001',
      },
    );
    expect(normalizeTimes(['10.25', 10, 'noon']).times).toEqual([25, 0, null]);
  });
  it('parses dates with nanoseconds and time zones', () => {
    const dates = ['2026-01-02T10:00:00.000000001Z', '2026-01-02T12:00:00+02:00', '2026-01-02 10:00:01'];
    expect(normalizeTimes(dates).times).toEqual([1, 0, 1_000_000_000]);
  });
  it('preserves the order of arbitrary times', () => {
    const hugeInteger = fc.bigInt({ min: -(10n ** 30n), max: 10n ** 30n });
    fc.assert(
      fc.property(fc.array(hugeInteger, { minLength: 2 }), (values) => {
        const { times } = normalizeTimes(values.map(String));
        const compareAll = (list: readonly (bigint | number | null)[]) =>
          list.map((x) => list.map((y) => (x as number) < (y as number)));
        expect(compareAll(times)).toEqual(compareAll(values));
      }),
    );
  });
});
