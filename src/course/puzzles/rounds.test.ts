import { describe, expect, test } from 'vitest';
import { loadSandboxes } from './course-puzzles.fixture';
import { judgeTry, parseTry } from './live';
import { getLiveMoveId, type LiveMove } from './live-moves';
import { surveyHandles } from './round-tracks';
import { findHandle, getRoundResult, isWithinRound, type LoadedRound, loadRound } from './rounds';
import type { LoadedSandbox } from './sandbox';
import { hasWonSandbox } from './sandbox-keys';

const cluster = (await loadSandboxes(['raft']))[0] as LoadedSandbox;
const rounds = cluster.sandbox.switches.map((safeguard) => loadRound(cluster, safeguard) as LoadedRound);
const disk = rounds[2] as LoadedRound;
const parse = (...ids: string[]) => parseTry(disk.system, disk.module, ids) as readonly LiveMove[];
const crashAt = (fromMs: number) => `crash S1 from ${fromMs}ms to ${fromMs + 150}ms`;
const others = ['cut S2 S3 from 1970ms to 4450ms', 'crash S1 from 1970ms to 3000ms'];

describe('findHandle', () => {
  test.each([
    [[crashAt(3000)], [crashAt(3500)], { type: 'time', indices: [0] }],
    [
      ['cut S1 S2', 'cut S1 S3'],
      ['cut S1 S2 from 2500ms', 'cut S1 S3 from 2500ms'],
      { type: 'time', indices: [0, 1] },
    ],
    [['crash S1', 'delay S2 S3 20ms'], ['crash S1', 'delay S2 S3 90ms'], { type: 'delay', indices: [1] }],
    [['off disk'], ['slider 400'], { type: 'slider', indices: [] }],
    [['off disk', 'crash S1'], ['crash S1 from 1970ms'], 'equal'],
    [[crashAt(3000)], ['crash S1 from 3000ms to 3500ms'], null],
    [[crashAt(3000)], [crashAt(3500), 'slider 400'], null],
    [['crash S1'], ['crash S2'], null],
  ])('from %j to %j is %j', (from, to, handle) => {
    expect(findHandle(disk.system, parse(...from), parse(...to))).toEqual(handle);
  });
});

test('a round allows its own handle and switch, and nothing else', () => {
  const allows = (...ids: string[]) => isWithinRound(disk, parse(...ids));
  expect(allows(...others, crashAt(3300))).toBe(true);
  expect(allows('off disk', 'cut S2 S3 from 2070ms to 4550ms', others[1] as string, crashAt(4600))).toBe(
    false,
  );
  expect(allows('off once', ...others, crashAt(3300))).toBe(false);
  expect(allows('off disk', ...others)).toBe(false);
});

test.each([
  ['harmless', ['off disk', crashAt(4600)]],
  ['untested', [crashAt(4600)]],
  ['broken', ['off disk', crashAt(3860)]],
  ['protected', [crashAt(3860)]],
  ['still broken', ['off once', crashAt(4600)]],
])('judges a run as %s', (state, ids) => {
  const result = getRoundResult(disk, judgeTry(disk.system, disk.module, parse(...others, ...ids)));
  expect(result).toMatchObject({ state, isWon: state === 'protected' });
});

test('the survey suggests a harmless start, and an attack that the safeguard stops', () => {
  const { start, attack } = surveyHandles(disk).find(({ handle }) => handle.indices[0] === 2) ?? {};
  const states = [start, attack].map((moves) => {
    const ids = moves?.map(getLiveMoveId) ?? [];
    return getRoundResult(disk, judgeTry(disk.system, disk.module, parse(...ids))).state;
  });
  expect(states).toEqual(['harmless', 'broken']);
});

test.each([
  [['round majority', 'round once', 'round disk'], true],
  [['round majority', 'round once', 'free play'], false],
  [['sandbox-1'], true],
])('with wins of %j, the sandbox is won: %s', (names, isWon) => {
  const keys = names.map((name) => `${cluster.sandbox.replays}/${name}`);
  expect(hasWonSandbox(cluster.sandbox, (key) => keys.includes(key))).toBe(isWon);
});
