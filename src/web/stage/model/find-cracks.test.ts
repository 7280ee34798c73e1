import { expect, it } from 'vitest';
import { findCrossing, getDistanceToSegment, type Segment } from '#/web/drawing/geometry';
import { findCracks } from './find-cracks';

function createLink(y: number) {
  const segment: Segment = [
    [50, y],
    [350, y],
  ];
  return { segment, isQuiet: false };
}

it.each([22, 40, 70, 120])('ends a crack clearly before an intact link that is %i away', (gap) => {
  const [cut, intact] = [createLink(150), createLink(150 + gap)];
  const [crack] = findCracks([cut], { intactLinks: [intact], places: [], size: [400, 400], trafficWidth: 0 });
  if (!crack) expect.fail('The cut has no crack.');
  expect(findCrossing(cut.segment, crack.line)).not.toBeNull();
  expect(findCrossing(intact.segment, crack.line)).toBeNull();
  for (const end of crack.line) expect(getDistanceToSegment(end, intact.segment)).toBeGreaterThan(10);
});
