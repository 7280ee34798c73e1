/** Loads exercises from `lessons/<slug>/exercise/` and `lessons/<slug>/project/<n>-<name>/`. */

import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { listExerciseFolders } from '../../node/list-exercise-folders';
import { readCourse } from '../../node/read-course';
import { type CatalogEntry, getStarterPath, sortCatalog } from '../exercise-folders';

interface LoadedExercise extends CatalogEntry {
  /** The absolute path of the folder with `exercise.ts` and `solution.js`. */
  readonly path: string;
  /** The absolute path of the starter code. */
  readonly starterPath: string;
}

const PROJECT_ROOT = fileURLToPath(new URL('../../../../', import.meta.url));

/** Returns all exercises by difficulty, and then the stages. */
export async function loadExercises(): Promise<LoadedExercise[]> {
  const { slugs } = readCourse(PROJECT_ROOT);
  const folders = slugs.flatMap((slug) => listExerciseFolders(PROJECT_ROOT, slug));
  const entries = await Promise.all(
    folders.map(async (entry) => {
      const url = pathToFileURL(join(PROJECT_ROOT, entry.folder, 'exercise.ts'));
      return { ...entry, exercise: (await import(url.href)).default };
    }),
  );
  return sortCatalog(entries, slugs).map((entry) => ({
    ...entry,
    path: join(PROJECT_ROOT, entry.folder),
    starterPath: join(PROJECT_ROOT, getStarterPath(entry, folders)),
  }));
}
