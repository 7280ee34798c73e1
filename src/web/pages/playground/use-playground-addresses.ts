import { lessons } from 'virtual:lessons';
import { PLAYGROUND_ANCHOR } from '#/course/heading-id';
import { useSiteUrl } from '#/web/pages/puzzles/use-site-url';
import type { PlaygroundAddresses } from '#/web/playground/Toolbar';

/**
 * Returns the addresses that open a lesson's playground with some settings.
 * @param isStandalone Its links lead to the Playground page, instead of its lesson.
 */
export function usePlaygroundAddresses(slug: string, isStandalone = false): PlaygroundAddresses {
  const getUrl = useSiteUrl();
  return {
    title: `Playground: ${lessons.find((lesson) => lesson.slug === slug)?.term}`,
    getLinkUrl: (query) =>
      getUrl(isStandalone ? `/playground/${query}#${slug}` : `/learn/${slug}/${query}#${PLAYGROUND_ANCHOR}`),
    getLabUrl: () => getUrl(`/lab/#scenario=${slug}`),
    getEmbedUrl: (query) => getUrl(`/embed/playground/${query}#${slug}`),
  };
}
