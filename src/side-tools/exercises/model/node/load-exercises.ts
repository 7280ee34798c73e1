/** Loads exercises from `content/<lesson>/` and `content/<lesson>/project/<n>-<name>/`. */

import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { readCourse } from '#/course/node/read-course';
import { type CatalogEntry, getStarterPath, sortCatalog } from '../exercise-folders';
import { listExerciseFolders } from './list-exercise-folders';

interface LoadedExercise extends CatalogEntry {
  /** The absolute path of the folder with `exercise.ts` and `solution.js`. */
  readonly path: string;
  /** The absolute path of the starter code. */
  readonly starterPath: string;
}

const PROJECT_ROOT = fileURLToPath(new URL('../../../../../', import.meta.url));
const CONTENT = fileURLToPath(new URL('../../content/', import.meta.url));

/**
 * Returns all exercises by difficulty, and then the stages.
 * @throws If a folder is incomplete, or belongs to no lesson.
 */
export async function loadExercises(): Promise<LoadedExercise[]> {
  const { slugs } = readCourse(PROJECT_ROOT);
  const folders = listExerciseFolders(CONTENT);
  const orphan = folders.find(({ lesson }) => !slugs.includes(lesson));
  if (orphan) throw new Error(`The exercise ${orphan.slug} needs a lesson called ${orphan.lesson}.`);
  const entries = await Promise.all(
    folders.map(async (entry) => {
      const url = pathToFileURL(join(CONTENT, entry.folder, 'exercise.ts'));
      return { ...entry, exercise: (await import(url.href)).default };
    }),
  );
  return sortCatalog(entries, slugs).map((entry) => ({
    ...entry,
    path: join(CONTENT, entry.folder),
    starterPath: join(CONTENT, getStarterPath(entry, folders)),
  }));
}
