import { lessons } from 'virtual:lessons';
import { PLAYGROUND_ANCHOR } from '#/course/heading-id';
import { useSiteUrl } from '#/web/pages/puzzles/use-site-url';
import type { PlaygroundAddresses } from '#/web/playground/Toolbar';
import { formatPlaygroundName } from './playground-name';

/**
 * Returns the addresses that open a lesson's playground with some settings.
 * @param isStandalone Its links lead to the Playground page, instead of its lesson.
 * @param largerSize Only that page has it, so its links lead there too.
 */
export function usePlaygroundAddresses(
  slug: string,
  isStandalone = false,
  largerSize: number | null = null,
): PlaygroundAddresses {
  const getUrl = useSiteUrl();
  const name = formatPlaygroundName(slug, largerSize);
  return {
    title: `Playground: ${lessons.find((lesson) => lesson.slug === slug)?.term}`,
    getLinkUrl: (query) =>
      getUrl(
        isStandalone || largerSize !== null
          ? `/playground/${query}#${name}`
          : `/learn/${slug}/${query}#${PLAYGROUND_ANCHOR}`,
      ),
    getLabUrl: () => getUrl(`/lab/#scenario=${slug}`),
    getEmbedUrl: (query) => getUrl(`/embed/playground/${query}#${name}`),
  };
}
