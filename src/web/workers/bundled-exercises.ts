/** Every exercise, found by the bundler. The exercise pages and their worker share this module. */

import type { Exercise } from '#/course/exercises/exercise';
import { type CatalogEntry, parseExerciseFolder } from '#/course/exercises/exercise-folders';

const modules = import.meta.glob<Exercise>(
  ['/lessons/*/exercise/exercise.ts', '/lessons/*/project/*/exercise.ts'],
  { eager: true, import: 'default' },
);

/** In no useful order. `pages/exercise/catalog.ts` sorts them. */
export const bundledEntries: readonly CatalogEntry[] = Object.entries(modules).map(([path, exercise]) => ({
  ...parseExerciseFolder(path.slice(1, path.lastIndexOf('/'))),
  exercise,
}));

/** By slug, with the stages. */
export const exercises: ReadonlyMap<string, Exercise> = new Map(
  bundledEntries.map(({ slug, exercise }) => [slug, exercise]),
);

/** @throws If there is no such exercise. */
export function getCatalogEntry(slug: string): CatalogEntry {
  const entry = bundledEntries.find((other) => other.slug === slug);
  if (!entry) throw new Error(`There is no exercise called ${slug}.`);
  return entry;
}
