import { expect, test } from 'vitest';
import type { LivePuzzle } from '../schema/puzzle';
import type { LiveSystem } from '../schema/sandbox';
import { loadCoursePuzzle, loadSandboxes } from './course-puzzles.fixture';
import { getLiveResult, judgeTry, parseTry, readTryDiagram } from './live';
import type { LiveMove } from './live-moves';
import { getSandboxResult, type LoadedSandbox } from './sandbox';

const { puzzle, module } = await loadCoursePuzzle<LivePuzzle>('split-brain', 'outlast-the-lease');

const judge = (system: LiveSystem, ...ids: string[]) =>
  judgeTry(system, module, parseTry(system, module, ids) as LiveMove[]);
const play = (...ids: string[]) => getLiveResult(puzzle, judge(puzzle, ...ids));
const freezeAt = (atMs: number) => play(`action from ${atMs}ms to ${atMs + 4000}ms`);

test('a freeze wins from the marked check until the write', () => {
  const check = readTryDiagram(puzzle, module, [])?.marks.find(({ label }) => label === 'checks the lease');
  expect(check?.at).toBe(1_600_000);
  expect([1599, 1600, 1999, 2000].map((atMs) => freezeAt(atMs).isWon)).toEqual([false, true, true, false]);
});

test('the default freeze misses, and points at its timing', () => {
  const { isWon, reason, source } = play('action');
  expect(isWon).toBe(false);
  expect(reason).toMatch(/^Server A froze before its check\./);
  expect(source?.isAboutTiming).toBe(true);
});

test('a saved play that names the moment after the check still wins', () => {
  expect(play('action', 'moment check').isWon).toBe(true);
});

test('a server that has voted for a new leader ignores the old leader’s booking', async () => {
  const { sandbox } = (await loadSandboxes(['split-brain']))[0] as LoadedSandbox;
  const { outcome, reason } = getSandboxResult(sandbox, judge(sandbox, 'cut A B'));
  expect(outcome.text).toMatch(/Failed: Nora got no answer in time$/);
  expect(reason).toMatch(/^C knew of a takeover/);
});

test('the sandbox says that a majority stored a booking that its leader never confirmed', async () => {
  const { sandbox } = (await loadSandboxes(['split-brain']))[0] as LoadedSandbox;
  const { isBroken, reason } = getSandboxResult(sandbox, judge(sandbox, 'crash A from 2600ms'));
  expect(isBroken).toBe(false);
  expect(reason).toMatch(/^A majority stored Nora’s booking, but no answer reached/);
});
