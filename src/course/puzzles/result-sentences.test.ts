/** Tries in which a fault prevents what the usual sentence would report. The audits' samples lack most of them. */

import { assert, expect, test } from 'vitest';
import type { LivePuzzle } from '../schema/puzzle';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { getLiveResult, judgeTry, parseTry } from './live';

test('cap doesn’t say that B came back if it paid before a crash that never ends', async () => {
  const { puzzle, module } = await loadCoursePuzzle<LivePuzzle>('cap', 'rob-the-bank');
  const moves = parseTry(puzzle, module, ['slider 135', 'crash B from 150ms']);
  assert(moves);
  expect(getLiveResult(puzzle, judgeTry(puzzle, module, moves)).reason).toMatch(
    /^Server A’s “\$40” never reached B/,
  );
});

test('split-brain blames a guest’s link only if the late message was on it', async () => {
  const { puzzle, module } = await loadCoursePuzzle<LivePuzzle>('split-brain', 'seat-both-guests');
  const blamesLink = (id: string) => {
    const moves = parseTry(puzzle, module, [id]);
    assert(moves);
    const { reason } = getLiveResult(puzzle, judgeTry(puzzle, module, moves));
    return reason.includes('A message between Bob and B was late');
  };
  const ids = ['late answer 1 B>bob 1300ms', 'late answer 1 A>B 1300ms', 'late book 1 B>A 1750ms'];
  expect(ids.map(blamesLink)).toEqual([true, false, false]);
});
