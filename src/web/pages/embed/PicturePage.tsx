/** One picture of a lesson, for embedding in an iframe. The fragment names it: see `getEmbedPath`. */

import { lessonLoaders } from 'virtual:lesson-loaders';
import { lessons } from 'virtual:lessons';
import { useEffect, useState } from 'react';
import type { LoadedPicture } from '#/web/pages/lesson/lesson-pictures';
import { loadKind } from '#/web/pictures/load-kind';
import { parseEmbedHash } from '#/web/pictures/picture-source';
import { Link, useHash } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Notice, Status } from '#/web/ui';
import styles from './Embed.module.css';

/** Resolves to null if there is no such picture. Ignores positions that its controls don't have. */
async function loadPicture(hash: string): Promise<LoadedPicture | null> {
  const { slug, name, position } = parseEmbedHash(hash);
  const lesson = Object.hasOwn(lessonLoaders, slug) ? await lessonLoaders[slug]?.() : undefined;
  const picture = Object.entries((await lesson?.loadPictures()) ?? {}).find(([key]) => key === name)?.[1];
  if (!picture) return null;
  const controls = picture.controls.map((control) => {
    const start = position[control.name] ?? -1;
    return start in control.options ? { ...control, start } : control;
  });
  return { picture: { ...picture, controls }, Kind: await loadKind(picture.kind) };
}

export function PicturePage() {
  const hash = useHash();
  const [loaded, setLoaded] = useState<LoadedPicture | 'loading' | 'missing' | 'failed'>('loading');
  const lesson = lessons.find(({ slug }) => slug === parseEmbedHash(hash).slug);
  useEffect(() => {
    // The first render has no fragment yet.
    if (hash !== location.hash) return;
    let isCurrent = true;
    setLoaded('loading');
    loadPicture(hash).then(
      (picture) => isCurrent && setLoaded(picture ?? 'missing'),
      () => isCurrent && setLoaded('failed'),
    );
    return () => {
      isCurrent = false;
    };
  }, [hash]);
  return (
    <div className={styles.picture}>
      <PageTitle className="visually-hidden">{lesson?.term ?? 'A picture'}</PageTitle>
      {typeof loaded === 'object' && <loaded.Kind picture={loaded.picture} />}
      {loaded === 'loading' && <Status>Loading the picture…</Status>}
      {loaded === 'failed' && (
        <Notice tone="error">The picture didn’t load. Check your connection, and reload the page.</Notice>
      )}
      {loaded === 'missing' && (
        <Notice tone="warning">
          This picture is no longer in the course. Open its lesson, and copy a new embed code.
        </Notice>
      )}
      <p className={styles.credit}>
        <Link to={lesson ? `/learn/${lesson.slug}/` : '/course/'} target="_blank">
          {lesson ? `From the lesson “${lesson.term}” on Faultline` : 'Faultline’s lessons'}
        </Link>
      </p>
    </div>
  );
}
