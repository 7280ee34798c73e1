import { expect, test } from 'vitest';
import type { LaneMark } from '#/course/puzzles/lane-diagram';
import { layOutAxisMarks } from './draw-axis-marks';

const marks: LaneMark[] = [0, 20, 50, 80, 100].map((at) => ({
  lane: 0,
  at,
  label: `at ${at}`,
  tone: at === 80 ? 'harm' : 'plain',
}));
const diagram = { lanes: ['A'], marks, arrows: [], bundles: [], bars: [], outages: [], splits: [] };
const plot = { axis: { from: 0, to: 100, unit: 'time' }, left: 76, right: 346, height: 57 } as const;

test('labels the harm and the two marks before it', () => {
  const { labels } = layOutAxisMarks(diagram, plot, 100, true);
  expect(labels.map(({ text }) => text)).toEqual(['A · at 80', 'A · at 50', 'A · at 20']);
});

test('draws only a dot for each mark that has passed, if faults take the room', () => {
  expect(layOutAxisMarks(diagram, plot, 100, false).draw(50, 50)).toHaveLength(3);
});
