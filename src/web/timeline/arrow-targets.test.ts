import { expect, test } from 'vitest';
import type { LaneArrow } from '#/course/puzzles/lane-diagram';
import { nodeId } from '#/engine/sim';
import { interpolate } from '#/web/drawing/geometry';
import { findArrows, listArrowTargets } from './arrow-targets';
import { layOutLanes } from './draw-lanes';

const LANES = ['A', 'B', 'C'];
const plot = { axis: { from: 0, to: 100, unit: 'time' }, left: 0, right: 500, height: 200 } as const;

function createArrow(kind: string, sender: number, receiver: number, from: number): LaneArrow {
  const message = { kind, nth: 1, from: nodeId(LANES[sender] ?? ''), to: nodeId(LANES[receiver] ?? '') };
  const token = { text: '', tone: 'plain' } as const;
  return {
    message,
    sender,
    receiver,
    from,
    to: from + 10,
    fate: 'delivered',
    weight: 'plain',
    token,
    noun: kind,
  };
}

test('a tap finds a repeat and each message of a bundle, but no copy', () => {
  const trips = [1, 2].map(
    (lane) => [createArrow('ask', 0, lane, 10), createArrow('yes', lane, 0, 20)] as const,
  );
  const repeat = { ...createArrow('beat', 0, 1, 50), weight: 'repeat' } as const;
  const copy = { ...createArrow('beat', 0, 1, 80), message: undefined };
  const arrows = [...trips.flat(), repeat, copy];
  const diagram = { lanes: LANES, arrows, bundles: [trips], bars: [], marks: [], outages: [], splits: [] };
  const targets = listArrowTargets(diagram, layOutLanes(diagram, plot, 100), plot);
  const tapped = targets.map(({ segment }) => findArrows(targets, interpolate(segment, 0.5), 12));
  expect(tapped.map((found) => found.map(({ id }) => id).join())).toEqual([
    'ask 1 A>B',
    'yes 1 B>A',
    'ask 1 A>C',
    'yes 1 C>A',
    'beat 1 A>B',
  ]);
});
