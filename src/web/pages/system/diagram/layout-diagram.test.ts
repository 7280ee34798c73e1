import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import { addCall, addPart } from '#/course/system/edit';
import { EXAMPLES, STARTER } from '#/course/system/examples';
import { PART_TYPES, type System } from '#/course/system/system';
import { type Box, layoutDiagram } from './layout-diagram';

const star: System = {
  ...PART_TYPES.reduce((system, type) => addPart(system, type, 'p1'), STARTER),
  name: 'Star',
};
const repeated: System = {
  ...addCall(addCall(STARTER, 'p1', 'p2'), 'p1', 'p2'),
  name: 'Three calls to one part',
};
const WIDTHS = [358, 720, 930];

const overlap = (a: Box, b: Box) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

test.each(
  cross(
    [...Object.values(EXAMPLES), star, repeated],
    WIDTHS,
    (system, width) => [system.name, width, system] as const,
  ),
)('keeps the boxes and labels of “%s” apart and inside, at %i px', (_, availableWidth, system) => {
  const { boxes, arrows, width, height } = layoutDiagram(system, availableWidth);
  const labels = arrows.flatMap(({ call, label }) => (call ? { ...label, width: 52, height: 26 } : []));
  const all = [...boxes.values(), ...labels];
  expect(labels).toHaveLength(system.calls.length);
  expect(cross(all, all).filter(([a, b]) => a !== b && overlap(a, b))).toEqual([]);
  for (const box of all) {
    expect(Math.min(box.x - box.width / 2, box.y - box.height / 2)).toBeGreaterThanOrEqual(0);
    expect(Math.max(box.x + box.width / 2 - width, box.y + box.height / 2 - height)).toBeLessThanOrEqual(0);
  }
});

test.each(Object.values(EXAMPLES))('fits $name on a phone, and on a laptop from left to right', (system) => {
  const phone = layoutDiagram(system, 358);
  expect(phone.width * phone.scale).toBeLessThanOrEqual(358);
  expect(layoutDiagram(system, 930).isVertical).toBe(false);
});
