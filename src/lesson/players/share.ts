/** A run as a link: the end of an address, from `#` on. */

import type { Share } from '#/figure';
import type { Player } from '#/player';

/** `#s=…` for the branch that is shown, seen from its cursor; null where a link cannot hold it. */
export async function linkHash(player: Player): Promise<string | null> {
  const { linkOf } = await import('./encode');
  return linkOf(player);
}

/** A link into the lab and code for a frame, each with the very run and moment. `base`: from this page to the top of the lab. */
export function sharing(player: Player, base: string): Share {
  const address = async (page: string): Promise<string | null> => {
    const hash = await linkHash(player);
    const here = window.location.href.split('#')[0];
    return hash === null ? null : `${new URL(`${base}${page}/`, here).href}${hash}`;
  };
  const { name, title } = player.scenario;
  return {
    link: () => address('lab'),
    embed: async () => {
      const src = await address(`embed/${name}`);
      const named = title.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
      return (
        src && `<iframe src="${src}" title="${named}" width="700" height="720" allowfullscreen></iframe>`
      );
    },
  };
}
