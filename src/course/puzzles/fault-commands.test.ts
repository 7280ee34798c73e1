import { expect, test } from 'vitest';
import { extractFaultPeriods } from '#/engine/sim/trace/fault-periods';
import { ms } from '../author';
import { createLabSystem } from '../lab/lab-system';
import type { LivePuzzle } from '../schema/puzzle';
import { loadCoursePuzzle } from './course-puzzles.fixture';
import { judgeTry, parseTry } from './live';
import type { LiveMove } from './live-moves';

const raft = await loadCoursePuzzle<LivePuzzle>('raft-log', 'elect-without-pizza');
const seat = await loadCoursePuzzle<LivePuzzle>('two-phase-commit', 'lock-the-last-seat');
const price = await loadCoursePuzzle<LivePuzzle>('caches', 'keep-the-old-price');
const lease = await loadCoursePuzzle<LivePuzzle>('split-brain', 'outlast-the-lease');
const freezable = { ...lease, puzzle: { ...lease.puzzle, canResizeFaults: true } };
const lab = { puzzle: createLabSystem(raft.puzzle.scenario, raft.module), module: raft.module };

/** Lists the faults that held in a try, on the node or link direction with these ids, in milliseconds. */
function listPeriods({ puzzle, module }: typeof raft | typeof lab, ids: readonly string[], target: string) {
  const { trace } = judgeTry(puzzle, module, parseTry(puzzle, module, ids) as LiveMove[]).run;
  return extractFaultPeriods(trace)
    .filter(({ nodes }) => nodes.join('>') === target)
    .map(({ kind, from, to }) => `${kind} ${from / ms}–${to === null ? '' : to / ms}`);
}

test.each([
  [['cut S1 S3 from 340ms to 410ms'], ['cut 310–610']],
  [['cut S1 S3 from 340ms to 700ms'], ['cut 310–700']],
  [['cut S1 S3 from 340ms to 410ms', 'cut S1 S3 from 500ms to 700ms'], ['cut 310–700']],
  [['cut S1 S3 from 650ms to 700ms'], ['cut 310–610', 'cut 650–700']],
])('a slider’s cut from 310 ms to 610 ms and %j both hold to their ends', (cuts, periods) => {
  for (const direction of ['S1>S3', 'S3>S1'])
    expect(listPeriods(raft, ['slider 300', ...cuts], direction)).toEqual(periods);
});

test('a restart leaves a node down for as long as the slider says', () => {
  expect(listPeriods(seat, ['slider 2'], 'site')).toEqual(['crash 300–2300']);
  expect(listPeriods(seat, ['slider 2', 'crash site from 400ms to 500ms'], 'site')).toEqual([
    'crash 300–2300',
  ]);
  expect(listPeriods(seat, ['slider 2', 'crash site from 290ms to 500ms'], 'site')).toEqual([
    'crash 290–2300',
  ]);
});

test('a node that restarts during a slider’s pause is paused for the rest of it', () => {
  expect(listPeriods(price, ['slider 400', 'crash web from 400ms to 500ms'], 'web')).toEqual([
    'pause 310–400',
    'crash 400–500',
    'pause 500–710',
  ]);
});

test.each([
  ['action from 1000ms to 5000ms', ['pause 1000–2000', 'crash 2000–3000', 'pause 3000–5000']],
  ['action from 2500ms to 5000ms', ['crash 2000–3000', 'pause 3000–5000']],
  ['action from 1000ms to 2500ms', ['pause 1000–2000', 'crash 2000–3000']],
])('the learner’s freeze “%s” holds wherever their crash doesn’t', (freeze, periods) => {
  expect(listPeriods(freezable, [freeze, 'crash A from 2000ms to 3000ms'], 'A')).toEqual(periods);
});

test('the repair of a link leaves a one-way cut in place', () => {
  const oneWay = 'command {"verb":"cut","links":[{"from":"S1","to":"S2"}]} from 100ms to 400ms';
  const ids = [oneWay, 'cut S1 S2 from 200ms to 300ms'];
  expect(listPeriods(lab, ids, 'S1>S2')).toEqual(['cut 100–400']);
  expect(listPeriods(lab, ids, 'S2>S1')).toEqual(['cut 200–300']);
});
