/** The guide to a stage of the project. It loads with its pictures when it is first shown. */

import { type ReactElement, useEffect, useState } from 'react';
import { ProseLink } from '#/web/pages/lesson/components/ProseLink';
import type { LessonModule } from '#/web/pages/lesson/lesson-module';
import { preparePictures } from '#/web/pages/lesson/lesson-pictures';
import { cx, Notice } from '#/web/ui';
import { getCatalogEntry } from './catalog';
import styles from './Guide.module.css';

const guides = import.meta.glob<LessonModule['Body']>('../content/**/guide.mdx', { import: 'default' });

async function loadGuide(slug: string): Promise<ReactElement> {
  const load = guides[`../content/${getCatalogEntry(slug).folder}/guide.mdx`];
  if (!load) throw new Error(`There is no guide for ${slug}.`);
  const [Body, { loadData }] = await Promise.all([load(), import('virtual:tool-data/exercises')]);
  const { preloaded } = await preparePictures(async () => (await loadData())[slug] ?? {}, false);
  function Picture({ name }: { readonly name: string }) {
    const loaded = preloaded[name];
    if (!loaded) return <Notice tone="error">{`The picture ${name} is missing.`}</Notice>;
    return (
      <div className={styles.picture} data-picture={name}>
        <loaded.Kind picture={loaded.picture} />
      </div>
    );
  }
  return <Body components={{ Picture, a: ProseLink }} />;
}

export function Guide({ slug }: { readonly slug: string }) {
  const [loaded, setLoaded] = useState<{ slug: string; content: ReactElement }>();
  useEffect(() => {
    let isCurrent = true;
    void loadGuide(slug)
      .catch(() => (
        <Notice key="error" tone="error">
          The guide didn’t load. Check your connection, and reload the page.
        </Notice>
      ))
      .then((content) => isCurrent && setLoaded({ slug, content }));
    return () => {
      isCurrent = false;
    };
  }, [slug]);
  return (
    <div className={cx('prose', styles.guide)}>
      {loaded?.slug === slug ? loaded.content : <p role="status">Loading the guide…</p>}
    </div>
  );
}
