import type { ShareSource } from '#/web/figure';
import type { Player } from '#/web/player';

/** Returns the `#s=…` fragment for the current run and position, or null if the run doesn't fit into a link. */
async function createLinkHash(player: Player): Promise<string | null> {
  const { createShareLink } = await import('./encode-link');
  return createShareLink(player);
}

/**
 * Creates the share link and embed code for a player's run.
 * @param base Relative URL of the site root.
 */
export function createShareSource(player: Player, base: string): ShareSource {
  const createUrl = async (page: string): Promise<string | null> => {
    const hash = await createLinkHash(player);
    const pageUrl = window.location.href.split('#')[0];
    return hash === null ? null : `${new URL(`${base}${page}/`, pageUrl).href}${hash}`;
  };
  const { name, title } = player.scenario;
  return {
    createLink: () => createUrl('lab'),
    createEmbedCode: async () => {
      const src = await createUrl(`embed/${name}`);
      const escapedTitle = title.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
      return (
        src &&
        `<iframe src="${src}" title="${escapedTitle}" width="760" height="860" allowfullscreen></iframe>`
      );
    },
  };
}
