import { expect, test } from 'vitest';
import { readTry, setUpTry } from '#/course/puzzles/live';
import { getLiveMoveId } from '#/course/puzzles/live-moves';
import type { LiveSystem } from '#/course/schema/sandbox';
import { nodeId } from '#/engine/sim';
import { ms } from '#/engine/units';
import { loadProtocol } from '#/protocols/load-protocol';
import { sampleScenario } from '#/web/stage/sample-scenario.fixture';
import { createTimedPlayer } from '../playback/create-timed-player';
import { createFaultTiming, type Edit } from './create-fault-timing';

const module = await loadProtocol('rpc');
const CRASH = [{ type: 'crash', node: nodeId('payment') }] as const;
const FIXED = { faultDurationUs: 30 * ms };
const LAB = { editsAtPlayhead: true };

/** The playhead is at 50 ms, unless the run has ended. */
function createTiming(state: 'playing' | 'paused' | 'ended', ids: string[], rules: Partial<LiveSystem> = {}) {
  const system: LiveSystem = { scenario: sampleScenario, ...rules };
  const { moves, invalidIds } = readTry(system, module, ids);
  expect(invalidIds).toEqual([]);
  const player = createTimedPlayer(
    setUpTry(system, module, moves),
    module,
    state === 'ended' ? Infinity : 50 * ms,
  );
  return createFaultTiming({ system, player, moves, pausedUs: state === 'paused' ? 50 * ms : null });
}

const format = ([moves, fromUs]: Edit) => [moves.map(getLiveMoveId).join(), fromUs && fromUs / ms];

test.each([
  ['playing', {}, 'crash payment', undefined],
  ['paused', {}, 'crash payment from 50ms', 50],
  ['paused', FIXED, 'crash payment from 50ms to 80ms', 50],
  ['paused', { ...FIXED, faultWindow: { fromUs: 0, toUs: 70 * ms } }, 'crash payment from 40ms to 70ms', 40],
  ['playing', LAB, 'crash payment from 50ms', 50],
  ['ended', LAB, 'crash payment', undefined],
] as const)('a new fault in a run that is %s, with %j, is “%s”', (state, rules, id, resumeMs) => {
  expect(format(createTiming(state, [], rules).begin(CRASH))).toEqual([id, resumeMs]);
});

test('a continuous run goes on from its end with a new fault', () => {
  const timing = createTiming('ended', [], { ...LAB, isContinuous: true });
  expect(timing.begin(CRASH)[1]).toBe(timing.getNow());
});

test.each([
  ['playing', 'from 50ms to 80ms', {}, true],
  ['playing', 'from 20ms to 50ms', {}, false],
  ['playing', 'from 60ms to 90ms', {}, false],
  ['playing', 'from 60ms to 90ms', FIXED, true],
  ['paused', 'from 60ms to 90ms', FIXED, false],
] as const)('while %s at 50 ms, doing a fault %s again, with %j, ends it: %s', (state, span, rules, ends) => {
  expect(createTiming(state, [`crash payment ${span}`], rules).hasAll(CRASH)).toBe(ends);
});

test('a repair ends a fault at the playhead, but removes one of fixed duration and starts again', () => {
  const end = (rules = {}) =>
    format(createTiming('playing', ['crash payment from 30ms to 60ms'], rules).end(CRASH));
  expect(end()).toEqual(['crash payment from 30ms to 50ms', 50]);
  expect(end(FIXED)).toEqual(['', undefined]);
});
