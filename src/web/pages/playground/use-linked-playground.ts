import { useEffect, useState } from 'react';
import type { Playground } from '#/course/playground/playground';
import { loadPlayground } from './load-playground';

/**
 * Loads the playground of the lesson that an address names.
 * @param slug Null until the address is known.
 */
export function useLinkedPlayground(slug: string | null): Playground | 'loading' | 'missing' | 'failed' {
  const [settled, setSettled] = useState<{ slug: string; result: Playground | 'missing' | 'failed' }>();
  useEffect(() => {
    if (slug === null) return;
    let isCurrent = true;
    loadPlayground(slug).then(
      (playground) => isCurrent && setSettled({ slug, result: playground ?? 'missing' }),
      () => isCurrent && setSettled({ slug, result: 'failed' }),
    );
    return () => {
      isCurrent = false;
    };
  }, [slug]);
  return settled?.slug === slug ? settled.result : 'loading';
}
