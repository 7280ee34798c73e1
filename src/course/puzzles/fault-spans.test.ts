import { describe, expect, test } from 'vitest';
import { buildConfig } from '#/engine/scenario/build-config';
import { ms } from '../author';
import type { LivePuzzle } from '../schema/puzzle';
import { loadCoursePuzzle, loadCoursePuzzles } from './course-puzzles.fixture';
import { listMoveBars, listSliderBars } from './fault-bars';
import { getLatestEdgeUs, getSpan, placeFaults } from './fault-spans';
import { judgeTry, parseTry, readTry, setUpTry } from './live';
import { getLiveMoveId, isLasting, type LiveMove } from './live-moves';
import type { LoadedPuzzle } from './solution';

const bank = await loadCoursePuzzle<LivePuzzle>('cap', 'rob-the-bank');
const storm = await loadCoursePuzzle<LivePuzzle>('cascading', 'keep-the-shop-down');
const failover = await loadCoursePuzzle<LivePuzzle>('failover', 'saved-then-gone');
const livePuzzles = (await loadCoursePuzzles()).filter(
  ({ puzzle }) => puzzle.kind === 'live',
) as LoadedPuzzle<LivePuzzle>[];

const parse = ({ puzzle, module }: typeof bank, ids: string) =>
  parseTry(puzzle, module, ids.split(', ')) as LiveMove[];
const judge = (loaded: typeof bank, ids: string) =>
  judgeTry(loaded.puzzle, loaded.module, parse(loaded, ids));

test.each(livePuzzles)(
  'the solution of $puzzle.id wins in a run of the scenario’s own length',
  ({ puzzle, module, solution }) => {
    const moves = parseTry(puzzle, module, solution.moves) as LiveMove[];
    expect(judgeTry(puzzle, module, moves).meets(puzzle.goal)).toBe(true);
    if (!solution.moves.join().includes(' from '))
      expect(setUpTry(puzzle, module, moves).scenario.stop).toEqual(puzzle.scenario.stop);
  },
);

describe('a span', () => {
  test('begins and ends its fault at its own times, also twice', () => {
    const moves = parse(bank, 'crash C from 10ms to 20.5ms, crash C from 90ms');
    expect(
      setUpTry(bank.puzzle, bank.module, moves).commands.map(({ at, command }) => [at, command.verb]),
    ).toEqual([
      [10_000, 'crash'],
      [20_500, 'restart'],
      [90_000, 'crash'],
    ]);
  });

  test('that is malformed costs only its own move', () => {
    const { moves, invalidIds } = readTry(bank.puzzle, bank.module, [
      'crash C',
      'cut A B from 9ms to 1ms',
      'slider 80',
    ]);
    expect([moves.map(getLiveMoveId), invalidIds]).toEqual([
      ['crash C', 'slider 80'],
      ['cut A B from 9ms to 1ms'],
    ]);
  });

  test('keeps the length that a puzzle has fixed', () => {
    expect(parse(storm, 'crash database from 4000ms to 6000ms')).not.toBeNull();
    expect(parse(storm, 'crash database from 4000ms to 9000ms')).toBeNull();
    expect(parse(storm, 'crash database from 4000ms')).toBeNull();
  });

  test('can’t make a run arbitrarily long', () => {
    const latestMs = getLatestEdgeUs(bank.puzzle) / ms;
    expect(parse(bank, `crash C from ${latestMs}ms`)).not.toBeNull();
    expect(parse(bank, `crash C from ${latestMs + 1}ms`)).toBeNull();
  });

  test('absorbs the spans of its target that it meets, and is no span once it is the default', () => {
    const moves = parse(bank, 'crash C from 0ms to 20ms, crash A, crash C from 50ms');
    const first = moves.filter(isLasting).slice(0, 1);
    const stretch = (toUs: number) =>
      placeFaults(bank.puzzle, moves, first, { fromUs: 0, toUs }).map(getLiveMoveId);
    expect(stretch(40 * ms)).toEqual(['crash C from 0ms to 40ms', 'crash A', 'crash C from 50ms']);
    expect(stretch(60 * ms)).toEqual(['crash C', 'crash A']);
  });
});

describe('a late fault', () => {
  test('doesn’t win just because the run would end before the system has recovered', () => {
    expect(judge(storm, 'crash web from 7500ms to 9500ms').meets(storm.puzzle.goal)).toBe(false);
    expect(
      judge(storm, 'crash web from 7500ms to 9500ms').meets([
        { measure: 'goodput', from: 8_000_000, to: 9_000_000, atMost: 0 },
      ]),
    ).toBe(true);
  });

  test('leaves the system as much time as a new fault does', () => {
    const { puzzle, module } = failover;
    const [fault] = parse(failover, 'crash A').filter(isLasting);
    const restUs = puzzle.scenario.stop.atUs - getSpan(puzzle, [], fault as never).fromUs;
    expect(setUpTry(puzzle, module, parse(failover, 'crash A from 850ms')).scenario.stop.atUs).toBe(
      850 * ms + restUs,
    );
  });
});

test.each([
  ['cut A B, cut C B', ['B cut off']],
  ['cut A B, cut C B from 10ms', ['A–B cut', 'B–C cut']],
  ['crash C, delay A B 70ms, lose alice A', ['C down', 'A–B +70 ms', 'A–Alice lossy']],
])('“%s” has the bars %j', (ids, labels) => {
  const { puzzle, module } = bank;
  const moves = parse(bank, ids);
  expect(listMoveBars(puzzle, module, moves, []).map(({ label }) => label)).toEqual(labels);
});

test.each(['crash S2', 'cut S2 S3', 'cut S1 S3'])(
  'the bar of a slider’s cut has the slider’s length beside “%s”',
  async (fault) => {
    const loaded = await loadCoursePuzzle<LivePuzzle>('raft-log', 'elect-without-pizza');
    const { puzzle, module } = loaded;
    function listBars(ids: string) {
      const { scenario, variant } = setUpTry(puzzle, module, parse(loaded, ids));
      return listSliderBars(puzzle, module, buildConfig(scenario, module, variant));
    }
    expect(listBars(fault)).toEqual([]);
    expect(listBars(`${fault}, slider 300`)).toEqual([
      { label: 'S1–S3 cut', span: { fromUs: 310 * ms, toUs: 610 * ms }, editing: 'none', moves: [] },
    ]);
  },
);
