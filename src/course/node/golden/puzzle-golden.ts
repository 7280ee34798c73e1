/** A lesson's `tests/puzzles.txt`, and `tests/plays.json` with the moves that it replays. */

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { SimulationError } from '#/engine/sim';
import { getBriefDigest } from '../../cards/briefs/solve-brief';
import type { CasePlays } from '../../puzzles/audit-break';
import { getPuzzleDigest } from '../../puzzles/compute-solution';
import { loadModule } from '../../puzzles/load-module';
import type { LoadedPuzzle } from '../../puzzles/solution';
import { readPuzzles } from '../read-puzzles';
import { formatPuzzle } from './format-puzzle';
import { getGoldenPath } from './golden-path';

const hasPlays = ({ kind }: LoadedPuzzle['puzzle']): boolean => kind === 'live' || kind === 'break';

/** By the id of the puzzle. */
type LessonPlays = Record<string, CasePlays | undefined>;

export function readPlays(root: string, lesson: string): LessonPlays {
  const path = getGoldenPath(root, lesson, 'plays.json');
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
}

const isUpToDate = ({ puzzle, module, solution }: LoadedPuzzle): boolean =>
  solution.digest === (module ? getPuzzleDigest(puzzle, module) : getBriefDigest(puzzle));

/** @throws {SimulationError} If a recording is missing or out of date. The message has the command that renews it. */
export async function formatPuzzleGolden(root: string, lesson: string): Promise<string> {
  const plays = readPlays(root, lesson);
  const sections: string[] = [];
  for (const { puzzle, solution } of await readPuzzles(root, lesson)) {
    const loaded = solution && (await loadModule(puzzle, solution));
    try {
      const ownPlays = hasPlays(puzzle) ? plays[puzzle.id] : {};
      if (!ownPlays || !loaded || !isUpToDate(loaded))
        throw new SimulationError('Its recording is missing or out of date.');
      sections.push(`${formatPuzzle(loaded, ownPlays)}\n`);
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error;
      throw new SimulationError(
        `${puzzle.id}: ${error.message} Run: npm run -s lab -- puzzles ${lesson} --record`,
      );
    }
  }
  return sections.join('\n');
}

/**
 * Writes both files, from the lesson's `solutions.json`.
 * @param newPlays A Break that isn't listed keeps its recorded plays.
 * @throws {SimulationError} As `formatPuzzleGolden`.
 */
export async function recordPuzzleGolden(root: string, lesson: string, newPlays: LessonPlays): Promise<void> {
  const oldPlays = readPlays(root, lesson);
  const ids = (await readPuzzles(root, lesson)).flatMap(({ puzzle }) => (hasPlays(puzzle) ? puzzle.id : []));
  const entries = ids.map((id) => [id, newPlays[id] ?? oldPlays[id]]);
  const path = getGoldenPath(root, lesson, 'plays.json');
  mkdirSync(dirname(path), { recursive: true });
  if (entries.length === 0) rmSync(path, { force: true });
  else writeFileSync(path, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
  writeFileSync(getGoldenPath(root, lesson, 'puzzles.txt'), await formatPuzzleGolden(root, lesson));
}
