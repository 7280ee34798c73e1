import { readCourse } from '../node/read-course';
import { readPuzzles } from '../node/read-puzzles';
import type { Puzzle, SimulatedPuzzle } from '../schema/puzzle';
import { loadModule } from './load-module';
import type { LoadedPuzzle } from './solution';

/** Loads the puzzles of some lessons, by default of all. Throws if a solution isn't recorded. */
export async function loadCoursePuzzles(lessons = readCourse('.').slugs): Promise<readonly LoadedPuzzle[]> {
  const entries = (await Promise.all(lessons.map((lesson) => readPuzzles('.', lesson)))).flat();
  return Promise.all(
    entries.map(async ({ puzzle, solution }) => {
      if (!solution) throw new Error(`${puzzle.id} has no recorded solution.`);
      return loadModule(puzzle, solution);
    }),
  );
}

export async function loadCoursePuzzle<Kind extends Puzzle = SimulatedPuzzle>(lesson: string, id: string) {
  const found = (await loadCoursePuzzles([lesson])).find(({ puzzle }) => puzzle.id === id);
  if (!found) throw new Error(`${lesson} has no puzzle called ${id}.`);
  return found as LoadedPuzzle<Kind>;
}
