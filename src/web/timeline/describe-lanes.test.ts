import { expect, test } from 'vitest';
import type { LaneArrow, LaneDiagram } from '#/course/puzzles/lane-diagram';
import { ms } from '#/engine/units';
import { describeLanes, describeMoment, formatArrow } from './describe-lanes';
import { listStops } from './timeline-range';

const axis = { from: 100 * ms, to: 300 * ms, unit: 'time' } as const;
const end = 200 * ms;
const vote: LaneArrow = {
  from: 110 * ms,
  to: 130 * ms,
  sender: 0,
  receiver: 1,
  fate: 'lost',
  weight: 'plain',
  token: { text: '', tone: 'plain' },
  noun: 'vote',
};
const diagram: LaneDiagram = {
  lanes: ['A', 'B'],
  arrows: [vote, { ...vote, weight: 'repeat' }],
  bars: [{ lane: 0, from: 0, to: Infinity, label: 'leads', tone: 'ok' }],
  marks: [50, 250].map((atMs) => ({ lane: 1, at: atMs * ms, label: 'pays', tone: 'ok' })),
  bundles: [],
  outages: [],
  splits: [],
  note: 'Heartbeats are left out',
};
const faults = [
  { label: 'B down', span: { fromUs: 140 * ms, toUs: 160 * ms }, editing: 'ends', moves: [] },
] as const;

test('lists the events of the try in order, from its start and without repeats', () => {
  expect(describeLanes(diagram, axis, end)).toEqual([
    'At 0 ms, A: leads.',
    'At 30 ms, the vote from A to B is lost.',
    'Heartbeats are left out.',
  ]);
});

test.each([
  ['vote', 'yes', 'the vote “yes” from A to B'],
  ['vote', 'Vote', 'the vote from A to B'],
  ['“OK”', 'OK', 'the “OK” from A to B'],
  ['“moved” error', 'moved', 'the “moved” error from A to B'],
])('names the %s with the text %s without repeating itself', (noun, text, expected) => {
  expect(formatArrow({ ...vote, noun, token: { ...vote.token, text } }, diagram.lanes)).toBe(expected);
});

test.each([
  [110, '10 ms: the vote from A to B is sent'],
  [120, '20 ms: the vote from A to B is on its way'],
  [135, '35 ms: the vote from A to B is lost'],
  [140, '40 ms: B down'],
  [150, '50 ms: still B down'],
  [160, '60 ms: end of “B down”'],
  [170, '70 ms: nothing new'],
  [200, '100 ms: the run ends'],
])('says at %i ms what has happened since the last stop, or else what is under way', (atMs, text) => {
  expect(describeMoment({ at: atMs * ms, after: (atMs - 10) * ms, end, axis, diagram, faults })).toBe(text);
});

test('doesn’t claim that nothing is new if there are no lanes', () => {
  expect(describeMoment({ at: 170 * ms, after: 160 * ms, end, axis, diagram: undefined, faults })).toBe(
    '70 ms',
  );
});

test('the keys stop at round times, marked moments and the end, or else at each step', () => {
  expect(listStops(axis, [50 * ms, 113 * ms, 250 * ms], 125 * ms).map((at) => at / ms)).toEqual([
    100, 110, 113, 120, 125,
  ]);
  expect(listStops({ from: 0, to: 60, unit: 'steps' }, [1.5], 3)).toEqual([0, 1, 2, 3]);
});
