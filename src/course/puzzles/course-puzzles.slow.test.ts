import { describe, expect, test } from 'vitest';
import { auditBrief } from '../cards/briefs/audit-brief';
import { solveBrief } from '../cards/briefs/solve-brief';
import { readPlays } from '../node/golden/puzzle-golden';
import { readCourse } from '../node/read-course';
import { findLaneErrors } from '../results/lane-oracle.fixture';
import { auditBreak } from './audit-break';
import { auditDefend } from './audit-defend';
import { auditLive } from './audit-live';
import { createBreakSearch, startBreak } from './break';
import { computeSolution } from './compute-solution';
import { loadCoursePuzzles } from './course-puzzles.fixture';
import { explore, type Search, type SearchNode } from './solver';

const MAX_UNMERGED_PLAYS = 1_500;

/** Returns the number of winning and of open plays of each length, for as long as there are few. */
function countPlays<State>(
  start: State,
  expand: (state: State) => readonly State[],
  isWon: (state: State) => boolean,
) {
  const counts: (readonly [won: number, open: number])[] = [];
  let total = 0;
  for (let open = [start]; open.length > 0 && total + open.length < MAX_UNMERGED_PLAYS; ) {
    total += open.length;
    const next = open.flatMap(expand);
    open = next.filter((state) => !isWon(state));
    counts.push([next.length - open.length, open.length]);
  }
  return counts;
}

/** Unfolds the solver's graph. A wrong merge would give some play the future of another. */
function countMergedPlays(search: Search, depth: number) {
  const successors = new Map<SearchNode | null, SearchNode[]>();
  for (const { from, to } of explore(search)) {
    if (from && from.depth >= depth) break;
    successors.set(from, [...(successors.get(from) ?? []), to]);
  }
  return countPlays(
    successors.get(null)?.[0] as SearchNode,
    (node) => successors.get(node) ?? [],
    (node) => node.isWon,
  );
}

const recordedPlays = new Map(readCourse('.').slugs.flatMap((slug) => Object.entries(readPlays('.', slug))));

const puzzles = await Promise.all(
  readCourse('.').slugs.map(async (slug) =>
    (await loadCoursePuzzles([slug])).map((loaded) => ({ slug, ...loaded })),
  ),
);

describe.each(puzzles.flat())('puzzle $puzzle.id', ({ slug, puzzle, module, solution }) => {
  test('has the recorded solution', () => {
    expect(module ? computeSolution(puzzle, module) : solveBrief(puzzle)).toEqual(solution);
  });
  if (module && puzzle.kind === 'live')
    // One test, because simulating the tries is most of the work.
    test('has wins and misses, shows each of its texts, and has lanes that agree with the stage', () => {
      const recorded = recordedPlays.get(puzzle.id);
      const { problems, plays } = auditLive(
        { puzzle, module, solution },
        'sample',
        recorded,
        (moves, judge) => {
          expect(findLaneErrors(slug, puzzle, judge), JSON.stringify(moves)).toEqual([]);
        },
      );
      expect(problems).toEqual([]);
      expect(plays, 'Record the puzzle again').toEqual(recorded);
    });
  if (module && puzzle.kind === 'defend')
    test('shows each of its texts for some defence', () => {
      expect(auditDefend({ puzzle, module, solution })).toEqual([]);
    });
  if (!module)
    test('shows each of its reasons for some defence', () => {
      expect(auditBrief(puzzle, solution).problems).toEqual([]);
    });
  if (!module || puzzle.kind !== 'break') return;

  test('resists blind play, falls to its fix, and explains its wins and dead ends', () => {
    const { problems, plays } = auditBreak({ puzzle, module, solution });
    expect(problems).toEqual([]);
    expect(plays, 'Record the puzzle again').toEqual(recordedPlays.get(puzzle.id));
  });

  test('gives the solver the same plays as a search that merges no states', () => {
    // A long puzzle is compared from nearer its end, where the plain search still reaches wins.
    const search = createBreakSearch(puzzle, startBreak(puzzle, module).replay(solution.moves.slice(0, -4)));
    const { network, from, isWon } = search;
    const plain = countPlays(
      from,
      (position) => network.listMoves(position).map((move) => network.play(position, move)),
      (position) => isWon(network.createJudge(position)),
    );
    expect(plain.findIndex(([won]) => won > 0) + 1).toBe(Math.min(4, solution.moves.length));
    expect(countMergedPlays(search, plain.length)).toEqual(plain);
  });
});
