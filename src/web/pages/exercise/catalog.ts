/** The exercises and the project's stages, in the order of the index. */

import { lessons } from 'virtual:lessons';
import { type CatalogEntry, sortCatalog } from '#/course/exercises/exercise-folders';
import { bundledEntries } from '#/web/workers/bundled-exercises';

export type { CatalogEntry };

export const catalog: readonly CatalogEntry[] = sortCatalog(
  bundledEntries,
  lessons.map(({ slug }) => slug),
);

/** @throws If there is no such exercise. The blank exercise isn't in the catalog. */
export function getCatalogEntry(slug: string): CatalogEntry {
  const entry = catalog.find((other) => other.slug === slug);
  if (!entry) throw new Error(`There is no exercise called ${slug}.`);
  return entry;
}
