import { expect, it } from 'vitest';
import type { Segment } from './geometry';
import { type Box, placeLabel, placeLabels } from './place-labels';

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

it('keeps a single label off lines', () => {
  const line: Segment = [
    [50, 0],
    [50, 35],
  ];
  expect(placeLabel(candidates, [40, 20], [], [200, 100], [line])).toEqual([50, 60]);
});

it('keeps the label inside the bounds', () => {
  expect(placeLabel([[0, 500]], [40, 20], [], [200, 100])).toEqual([21, 89]);
});

const [upper, lower] = candidates.map((at) => ({ at, size: [40, 20] as const })) as [Box, Box];

it('moves an earlier label to make way for one that has no choice', () => {
  expect(placeLabels([{ places: [upper, lower] }, { places: [upper] }], {})).toEqual([lower, upper]);
});

it('avoids lines, and omits only the labels that ask for it', () => {
  const lines: Segment[] = [
    [
      [0, 0],
      [100, 40],
    ],
  ];
  expect(placeLabels([{ places: [upper, lower] }], { lines })).toEqual([lower]);
  expect(placeLabels([{ places: [upper], omitOn: 'line' }], { lines })).toEqual([null]);
  const label = { places: [upper], omitOn: 'box' } as const;
  expect(placeLabels([label, label], { lines })).toEqual([upper, null]);
});
