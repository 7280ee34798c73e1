import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { keepsItsDigits, timeLine } from './exact';

describe('digits', () => {
  it.each(['0', '-0', '1', '1.50', '0.1', '1e3', '1000e-3', '0.30000000000000004', '9007199254740992'])(
    'keeps those of %s',
    (text) => expect(keepsItsDigits(text)).toBe(true),
  );
  it.each(['9007199254740993', '1767348000000000001', '1767348000.000000001', '0.1000000000000000001'])(
    'would lose some of %s',
    (text) => expect(keepsItsDigits(text)).toBe(false),
  );
  it('keeps those of every number as it is printed', () => {
    fc.assert(
      fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (n) => keepsItsDigits(String(n))),
    );
  });
});

describe('times', () => {
  it('leaves numbers as they are, and says what is no time', () => {
    expect(timeLine([3, 1.5, null])).toEqual({ times: [3, 1.5, null], from: null });
  });
  it('counts long ones from the first, in their finest unit', () => {
    expect(timeLine(['1767348000000000900', '1767348000000000001', 1767348000000001000, null])).toEqual({
      times: [899, 0, 999, null],
      from: '1767348000000000001',
    });
    expect(timeLine(['10.25', 10, 'noon']).times).toEqual([25, 0, null]);
  });
  it('reads dates, down to the nanosecond and across zones', () => {
    const dates = ['2026-01-02T10:00:00.000000001Z', '2026-01-02T12:00:00+02:00', '2026-01-02 10:00:01'];
    expect(timeLine(dates).times).toEqual([1, 0, 1_000_000_000]);
  });
  it('keeps the order of any times', () => {
    const long = fc.bigInt({ min: -(10n ** 30n), max: 10n ** 30n });
    fc.assert(
      fc.property(fc.array(long, { minLength: 2 }), (given) => {
        const { times } = timeLine(given.map(String));
        const order = (list: readonly (bigint | number | null)[]) =>
          list.map((x) => list.map((y) => (x === y ? 0 : (x as number) < (y as number) ? -1 : 1)));
        expect(order(times)).toEqual(order(given));
      }),
    );
  });
});
