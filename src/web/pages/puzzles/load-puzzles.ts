import { puzzleLoaders } from 'virtual:lesson-puzzle-loaders';
import { PLAYGROUND_ANCHOR } from '#/course/heading-id';
import { loadModule } from '#/course/puzzles/load-module';
import type { ListedPuzzle, LoadedPuzzle } from '#/course/puzzles/solution';

function importChunk(lesson: string) {
  const load = Object.hasOwn(puzzleLoaders, lesson) && puzzleLoaders[lesson];
  if (!load) throw new Error(`There is no lesson called ${lesson}.`);
  return load();
}

/**
 * Loads a lesson's puzzles. They are one chunk, which is cached offline with the lesson.
 * @param lesson The lesson's slug.
 * @throws If the chunk can't be fetched, or a puzzle has no recorded solution.
 */
async function loadChunk(lesson: string): Promise<LoadedPuzzle[]> {
  const { puzzles, solutions, definitions, hasPlayground } = await importChunk(lesson);
  const playgroundPath = hasPlayground ? `/learn/${lesson}/#${PLAYGROUND_ANCHOR}` : undefined;
  return Promise.all(
    puzzles.map(async (puzzle) => {
      const solution = solutions[puzzle.id];
      if (!solution)
        throw new Error(`${puzzle.id} has no solution. Run: npm run lab -- puzzles ${lesson} --record`);
      return { ...(await loadModule(puzzle, solution)), definitions, playgroundPath };
    }),
  );
}

/** Loads the puzzles that a lesson sets, in its order and without those of the final test. Throws like `loadChunk`. */
export async function loadPuzzles(lesson: string): Promise<LoadedPuzzle[]> {
  const loaded = await loadChunk(lesson);
  const { listedIds } = await importChunk(lesson);
  return listedIds.flatMap((id) => loaded.find(({ puzzle }) => puzzle.id === id) ?? []);
}

/** Resolves to undefined if the lesson has no such puzzle. Throws like `loadChunk`. */
export const loadPuzzle = async ({
  lesson,
  id,
}: Pick<ListedPuzzle, 'lesson' | 'id'>): Promise<LoadedPuzzle | undefined> =>
  (await loadChunk(lesson)).find(({ puzzle }) => puzzle.id === id);
