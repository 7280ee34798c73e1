import { findFirstMatches } from '#/course/verify/find-first-matches';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { Pattern } from '#/engine/sim';
import { Player, type PlayerOptions } from '#/web/player';

const MAX_PLAYBACK_MS = 6000;

/**
 * Creates a paused player, which takes at most six seconds for the rest of its run.
 * @param pauseBefore The player stands before this event. Without it, the player stands at the start.
 */
export function createQuestionPlayer(
  { scenario, module, ticker }: Pick<PlayerOptions, 'scenario' | 'module' | 'ticker'>,
  variant: Variant,
  pauseBefore: Pattern | undefined,
): Player {
  const [entry] = pauseBefore ? findFirstMatches({ scenario, module }, variant, [pauseBefore]) : [];
  const opening = entry ? { index: Math.max(0, entry.event - 1) } : { atUs: scenario.tryStartUs ?? 0 };
  const player = new Player({
    scenario: { ...scenario, runLength: 'fixed' },
    module,
    variant,
    opening,
    ticker,
  });
  if (entry) {
    // Halfway to the event, a message that has just been sent is on its link instead of under its sender.
    const halfway = Math.floor((player.now() + entry.at) / 2);
    if (halfway < entry.at) player.seek(halfway);
  }
  player.limitDuration(MAX_PLAYBACK_MS);
  return player;
}
