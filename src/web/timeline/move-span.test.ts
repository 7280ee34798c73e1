import { expect, test } from 'vitest';
import { listSpanStops, moveSpan, snap } from './move-span';

const axis = { from: 1000, to: 11_000, unit: 'time' } as const;
const span = { fromUs: 3000, toUs: 6000 };

test('snaps to a marked moment within reach, and else to a round value', () => {
  expect([snap(axis, [4321], 4290, 50), snap(axis, [4321], 4190, 50)]).toEqual([4321, 4200]);
});

test.each([
  ['from', 0, { fromUs: 1000, toUs: 6000 }],
  ['from', 9000, { fromUs: 5900, toUs: 6000 }],
  ['to', 0, { fromUs: 3000, toUs: 3100 }],
  ['to', 11_000, { fromUs: 3000, toUs: null }],
  ['whole', 5000, { fromUs: 5000, toUs: 8000 }],
  ['whole', -5000, { fromUs: 1000, toUs: 4000 }],
] as const)('moving “%s” to %i gives %j', (part, at, expected) => {
  expect(moveSpan(axis, span, part, at, 50_000)).toEqual(expected);
});

test('keeps a whole span before the latest time', () => {
  expect(moveSpan(axis, span, 'whole', 10_000, 9000)).toEqual({ fromUs: 6000, toUs: 9000 });
});

test('the arrow keys leave an end that never comes, although a round time is next to the edge', () => {
  const stops = listSpanStops({ ...axis, to: 11_020 }, { fromUs: 3000, toUs: null }, 'to', [], 50_000);
  expect(stops.slice(-2).map(({ toUs }) => toUs)).toEqual([10_500, null]);
});
