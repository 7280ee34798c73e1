import { expect, test } from 'vitest';
import type { LivePuzzle } from '../schema/puzzle';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { getLiveResult, judgeTry, parseTry, readTryDiagram } from './live';
import type { LiveMove } from './live-moves';

const { puzzle, module } = await loadCoursePuzzle<LivePuzzle>('split-brain', 'outlast-the-lease');

const play = (...ids: string[]) =>
  getLiveResult(puzzle, judgeTry(puzzle, module, parseTry(puzzle, module, ids) as LiveMove[]));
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
