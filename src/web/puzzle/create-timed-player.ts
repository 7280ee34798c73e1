import type { RunSetup } from '#/course/puzzles/live';
import type { ProtocolModule } from '#/engine/contracts';
import type { Micros } from '#/engine/sim';
import { animationTicker, Player } from '#/web/player';

/** A long `seek` takes several frames, so words would be ahead of the picture, and out of sight it would never end. */
export function seekAtOnce(player: Player, atUs: Micros): void {
  player.recording.advance(atUs);
  player.seek(atUs);
}

/**
 * Returns a paused player for a run that plays in time.
 * @param atUs Where it stands. Defaults to where a try starts. Any time after the run's end gives its last frame.
 */
export function createTimedPlayer(
  { scenario, variant, commands }: RunSetup,
  module: ProtocolModule,
  atUs: Micros = scenario.tryStartUs ?? 0,
): Player {
  const player = new Player({ scenario, module, variant, opening: { atUs: 0 }, ticker: animationTicker });
  if (commands.length > 0) player.tries?.show({ commands }, 0);
  seekAtOnce(player, Math.min(atUs, player.timeScale().end));
  return player;
}
