import type { Play } from '#/course/puzzles/play';
import { nullTicker, Player } from '#/web/player';

/** Replays a play's commands in an ordinary player, which stands still after `index` events. */
export function createPlayPlayer({ network, steps, view }: Play, index = view.index): Player {
  const { scenario, module, variant } = network;
  return new Player({ scenario, module, variant, commands: steps, opening: { index }, ticker: nullTicker });
}
