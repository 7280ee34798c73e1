/** Tries in which a fault prevents what the usual sentence would report. The audits' samples lack most of them. */

import { assert, expect, test } from 'vitest';
import type { LivePuzzle } from '../schema/puzzle';
import { loadCoursePuzzle, loadSandboxes } from './course-puzzles.fixture';
import { getLiveResult, judgeTry, parseTry } from './live';
import { getSandboxResult } from './sandbox';

async function playSandbox(lesson: string, ids: string) {
  const [{ sandbox, module } = expect.unreachable()] = await loadSandboxes([lesson]);
  const moves = parseTry(sandbox, module, ids.split(', '));
  assert(moves);
  const judge = judgeTry(sandbox, module, moves);
  const { outcome, reason } = getSandboxResult(sandbox, judge);
  return `${outcome.text}. ${reason}`;
}

test.each([
  [
    'transport-is-free',
    'delay phone tracker 2000ms from 29000ms to 48600ms, crash tracker from 50115ms',
    'a push can’t make a slow message faster',
  ],
  [
    'causal',
    'delay Bob Cem 4000ms from 4400ms to 11000ms, crash Cem from 10654ms',
    'another copy of a lost message arrived',
  ],
  ['isolation', 'late committed 1 database>ann 3000ms', 'didn’t hear “committed” in time'],
  [
    'crdts',
    'late list 1 sam>kim 2600ms',
    '“+ham, −cheese” reached Kim 2.6 s late, but a repeat of it came first.',
  ],
  ['latency-is-zero', 'late request 1 phone>server 580ms', 'A message was only slow'],
  ['network-is-homogeneous', 'late order 2 office>kitchen 1000ms', 'round trip was suddenly slower'],
])('%s reports only what has happened: %s', async (lesson, ids, expected) => {
  expect(await playSandbox(lesson, ids)).toContain(expected);
});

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
