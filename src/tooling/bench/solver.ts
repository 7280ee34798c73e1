// Compares the puzzles' solver with a plain search, and times the slowest hint.

import { createBreakSearch, findOutlook, meetsGoals, startBreak } from '#/course/puzzles/break';
import { loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import { ManualNetwork } from '#/course/puzzles/manual-network';
import type { Play } from '#/course/puzzles/play';
import { explore } from '#/course/puzzles/solver';
import type { BreakPuzzle } from '#/course/schema/puzzle';
import { median, medianRatio, type ReportRow, timeInterleaved } from './measure';

const ROUNDS = 5;
const COMPARED_PUZZLES = 4;
const MAX_MOVES = 3_000;
const MIN_SPEED_RATIO = 5;
/** Browsers don't throttle workers, so the time is multiplied instead. */
const THROTTLING = 4;
const MAX_HINT_MS = 1_000;

/** Returns the number of moves that the solver has tried. */
function searchWithSolver(puzzle: BreakPuzzle, start: Play, maxMoves: number): number {
  let moves = 0;
  for (const _ of explore(createBreakSearch(puzzle, start))) if (++moves >= maxMoves) break;
  return moves;
}

/** Builds a simulation for each move, judges each position that it reaches, and serializes the whole view as its key. */
function searchPlainly(puzzle: BreakPuzzle, start: Play, maxMoves: number): number {
  const { scenario, module, variant, rules } = start.network;
  const seen = new Set<string>();
  const queue = [start.position];
  let moves = 0;
  for (const current of queue) {
    for (const move of start.network.listMoves(current)) {
      const network = new ManualNetwork(scenario, module, variant, rules);
      const position = network.play(current, move);
      const { at, nodes } = network.getView(position);
      const key = JSON.stringify([
        at,
        nodes,
        position.waiting.map(({ content }) => content).sort(),
        position.used,
      ]);
      if (!meetsGoals(puzzle, network.createJudge(position)) && !seen.has(key)) queue.push(position);
      seen.add(key);
      if (++moves >= maxMoves) return moves;
    }
  }
  return moves;
}

/** Returns the longest search after a first move, where the most positions are still ahead. */
function timeHints(puzzle: BreakPuzzle, start: Play): number {
  const cases = start
    .listMoves()
    .map((move) => [move.id, () => findOutlook(puzzle, start.after(move))] as const);
  return Math.max(...Object.values(timeInterleaved(Object.fromEntries(cases), 1)).flat());
}

export async function run(): Promise<ReportRow[]> {
  const breaks = (await loadCoursePuzzles()).flatMap(({ puzzle, module }) => {
    if (!module || puzzle.kind !== 'break') return [];
    const start = startBreak(puzzle, module);
    return { puzzle, start, size: searchWithSolver(puzzle, start, Number.POSITIVE_INFINITY) };
  });
  const largest = breaks.toSorted((a, b) => b.size - a.size).slice(0, COMPARED_PUZZLES);
  return largest.flatMap(({ puzzle, start }) => {
    const moves = searchPlainly(puzzle, start, MAX_MOVES);
    const times = timeInterleaved(
      {
        plain: () => searchPlainly(puzzle, start, moves),
        solver: () => searchWithSolver(puzzle, start, moves),
      },
      ROUNDS,
    );
    const ratio = medianRatio(times.plain, times.solver);
    const hintMs = THROTTLING * timeHints(puzzle, start);
    return [
      {
        label: `${puzzle.id}, against a plain search`,
        measured: `${ratio.toFixed(1)} times its speed, ${Math.round((1000 * moves) / median(times.solver))} moves per second`,
        goal: `at least ${MIN_SPEED_RATIO}`,
        isMet: ratio >= MIN_SPEED_RATIO,
      },
      {
        label: `${puzzle.id}, slowest hint × ${THROTTLING}`,
        measured: `${Math.round(hintMs)} ms`,
        goal: `at most ${MAX_HINT_MS} ms`,
        isMet: hintMs <= MAX_HINT_MS,
      },
    ];
  });
}
