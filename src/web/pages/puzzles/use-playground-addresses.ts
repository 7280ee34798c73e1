import { lessons } from 'virtual:lessons';
import { PLAYGROUND_ANCHOR } from '#/course/heading-id';
import type { PlaygroundAddresses } from '#/web/playground/Toolbar';
import { useSiteUrl } from './use-site-url';

/** Returns the addresses that open a lesson's playground with some settings. */
export function usePlaygroundAddresses(slug: string): PlaygroundAddresses {
  const getUrl = useSiteUrl();
  return {
    title: `Playground: ${lessons.find((lesson) => lesson.slug === slug)?.term}`,
    getLinkUrl: (query) => getUrl(`/learn/${slug}/${query}#${PLAYGROUND_ANCHOR}`),
    getEmbedUrl: (query) => getUrl(`/embed/playground/${query}#${slug}`),
  };
}
