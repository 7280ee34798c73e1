/** The guide to a stage of the project. It loads when it is first shown. */

import { type ComponentType, lazy, Suspense } from 'react';
import { getCatalogEntry } from './catalog';

const guides = new Map(
  Object.entries(import.meta.glob<{ default: ComponentType }>('/lessons/*/project/*/guide.mdx')).map(
    ([path, load]) => [path, lazy(load)],
  ),
);

export function Guide({ slug }: { readonly slug: string }) {
  const Body = guides.get(`/${getCatalogEntry(slug).folder}/guide.mdx`);
  return (
    <div className="prose">
      <Suspense fallback={<p>The guide is loading.</p>}>{Body && <Body />}</Suspense>
    </div>
  );
}
