import { expect, it } from 'vitest';
import { placeLabel } from './place-label';

const candidates = [
  [50, 20],
  [50, 60],
] as const;
const place = (...obstacles: Parameters<typeof placeLabel>[2]) =>
  placeLabel(candidates, [40, 20], obstacles, [200, 100]);

it('takes the first free candidate', () => {
  expect(place()).toEqual([50, 20]);
  expect(place({ at: [50, 25], size: [30, 10] })).toEqual([50, 60]);
});

it('takes the candidate that covers least if none is free', () => {
  expect(place({ at: [50, 20], size: [10, 10] }, { at: [50, 60], size: [30, 10] })).toEqual([50, 20]);
});

it('keeps the label inside the bounds', () => {
  expect(placeLabel([[0, 500]], [40, 20], [], [200, 100])).toEqual([21, 89]);
});
