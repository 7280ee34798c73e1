/** Every exercise, found by the bundler. The exercise pages and their worker share this module. */

import type { Exercise } from '../model/exercise';
import { type CatalogEntry, parseExerciseFolder } from '../model/exercise-folders';

const modules = import.meta.glob<Exercise>('../content/**/exercise.ts', { eager: true, import: 'default' });

/** In no useful order. `catalog.ts` sorts them. */
export const bundledEntries: readonly CatalogEntry[] = Object.entries(modules).map(([path, exercise]) => ({
  ...parseExerciseFolder(path.slice('../content/'.length, path.lastIndexOf('/'))),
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
