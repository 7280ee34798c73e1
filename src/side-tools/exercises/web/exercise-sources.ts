/** The starter code and the reference solution of each exercise. Apart from the catalog, which more pages load. */

import { getCatalogEntry } from './catalog';

const files = import.meta.glob<string>('../content/**/*.js', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** @throws If there is no such exercise, or it lacks the file. Stages after the first have no starter. */
export function getSource(slug: string, name: 'starter' | 'solution'): string {
  const path = `${getCatalogEntry(slug).folder}/${name}.js`;
  const source = files[`../content/${path}`];
  if (source === undefined) throw new Error(`There is no file ${path}.`);
  return source;
}
