/** The exercises and the project's stages, in the order of the index. */

import { lessons } from 'virtual:lessons';
import { type CatalogEntry, sortCatalog } from '../model/exercise-folders';
import { bundledEntries, getCatalogEntry } from './bundled-exercises';

export { type CatalogEntry, getCatalogEntry };

export const catalog: readonly CatalogEntry[] = sortCatalog(
  bundledEntries,
  lessons.map(({ slug }) => slug),
);
