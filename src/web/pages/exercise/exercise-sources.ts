/** The starter code and the reference solution of each exercise. Apart from the catalog, which more pages load. */

import { getStarterPath } from '#/course/exercises/exercise-folders';
import { catalog, getCatalogEntry } from './catalog';

const files = import.meta.glob<string>(['/lessons/*/exercise/*.js', '/lessons/*/project/*/*.js'], {
  eager: true,
  query: '?raw',
  import: 'default',
});

/**
 * After stage 1, the starter is the previous stage's reference solution.
 * @throws If there is no such exercise, or it lacks the file.
 */
export function getSource(slug: string, name: 'starter' | 'solution'): string {
  const entry = getCatalogEntry(slug);
  const path = name === 'starter' ? getStarterPath(entry, catalog) : `${entry.folder}/solution.js`;
  const source = files[`/${path}`];
  if (source === undefined) throw new Error(`There is no file ${path}.`);
  return source;
}
