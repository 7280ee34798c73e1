import { expect, test } from 'vitest';
import { readTry } from '#/course/puzzles/live';
import { getLiveMoveId } from '#/course/puzzles/live-moves';
import type { LiveSystem } from '#/course/schema/live-system';
import { nodeId } from '#/engine/sim';
import { ms } from '#/engine/units';
import { loadProtocol } from '#/protocols/load-protocol';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { createFaultTiming, type Edit } from './create-fault-timing';

const module = await loadProtocol('rpc');
const CRASH = [{ type: 'crash', node: nodeId('payment') }] as const;
const FIXED = { faultDurationUs: 30 * ms };

const LATER: Partial<LiveSystem> = { moments: [{ id: 'later', label: 'Later', atUs: 20 * ms }] };
const AT_PLAYHEAD: Partial<LiveSystem> = { moments: [{ id: 'now', label: 'Now', atUs: 50 * ms }] };

/** The playhead is at 50 ms. */
function createTiming(beginsNow: boolean, ids: string[], rules: Partial<LiveSystem> = {}) {
  const system: LiveSystem = { scenario: sampleScenario, ...rules };
  const { moves, invalidIds } = readTry(system, module, ids);
  expect(invalidIds).toEqual([]);
  return createFaultTiming({ system, player: { now: () => 50 * ms }, moves, beginsNow });
}

const format = ([moves, fromUs]: Edit) => [moves.map(getLiveMoveId).join(), fromUs && fromUs / ms];

test.each([
  [false, {}, 'crash payment', undefined],
  [false, LATER, 'crash payment', undefined],
  [false, AT_PLAYHEAD, 'crash payment', 50],
  [true, AT_PLAYHEAD, 'crash payment', 50],
  [true, {}, 'crash payment from 50ms', 50],
  [true, FIXED, 'crash payment from 50ms to 80ms', 50],
  [true, { ...FIXED, faultWindow: { fromUs: 0, toUs: 70 * ms } }, 'crash payment from 40ms to 70ms', 40],
] as const)('a new fault that begins now (%s), with %j, is “%s”', (beginsNow, rules, id, resumeMs) => {
  expect(format(createTiming(beginsNow, [], rules).begin(CRASH))).toEqual([id, resumeMs]);
});

test('a repaired fault changes nothing about when the next begins', () => {
  const begin = (beginsNow: boolean) =>
    format(createTiming(beginsNow, ['crash payment from 10ms to 30ms']).begin(CRASH))[0];
  expect(begin(true)).toBe('crash payment from 10ms to 30ms,crash payment from 50ms');
  expect(begin(false)).toBe('crash payment');
});

test.each([
  [false, 'from 50ms to 80ms', {}, true],
  [false, 'from 20ms to 50ms', {}, false],
  [false, 'from 60ms to 90ms', {}, false],
  [false, 'from 60ms to 90ms', FIXED, true],
  [true, 'from 60ms to 90ms', FIXED, false],
] as const)(
  'at 50 ms, if faults begin now (%s), doing one %s again, with %j, ends it: %s',
  (beginsNow, span, rules, ends) => {
    expect(createTiming(beginsNow, [`crash payment ${span}`], rules).hasAll(CRASH)).toBe(ends);
  },
);

test('a repair ends a fault at the playhead, but removes one of fixed duration and starts again', () => {
  const end = (rules = {}) =>
    format(createTiming(false, ['crash payment from 30ms to 60ms'], rules).end(CRASH));
  expect(end()).toEqual(['crash payment from 30ms to 50ms', 50]);
  expect(end(FIXED)).toEqual(['', undefined]);
});
