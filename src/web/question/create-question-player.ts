import { findFirstMatches } from '#/course/verify/find-first-matches';
import type { Mark, Scene } from '#/engine/contracts';
import { getScene } from '#/engine/presentation/scenes';
import type { Variant } from '#/engine/scenario/schema/scenario';
import type { Pattern } from '#/engine/sim';
import { Player, type PlayerOptions } from '#/web/player';

const MAX_PLAYBACK_MS = 6000;

/** Identifies a balloon by who says what, and how. Null for any other mark. */
const getBalloonKey = (mark: Mark): string | null =>
  mark.type === 'token' && mark.tail ? JSON.stringify([mark.node, mark.text, mark.glyph, mark.tone]) : null;

/** Lists the balloons that came with a request which has ended by now, and still stand. Leaves the cursor where it is. */
function listLeftoverBalloons(player: Player, scene: Scene): string[] {
  const listBalloons = () => scene.draw(player.sceneRun('wide')).flatMap((mark) => getBalloonKey(mark) ?? []);
  const standing = listBalloons();
  if (standing.length === 0) return [];
  const endTimes = player.sceneRun('wide').history.requests.flatMap(({ endedAt }) => endedAt ?? []);
  if (endTimes.length === 0) return [];
  const position = player.now();
  player.seek(0);
  const initial = listBalloons();
  player.seek(Math.max(...endTimes));
  const atLastEnd = listBalloons();
  player.seek(position);
  return standing.filter((key) => atLastEnd.includes(key) && !initial.includes(key));
}

/**
 * Creates a paused player, which takes at most six seconds for the rest of its run. From its pause on, it leaves out
 * the balloons of earlier requests: the learner hasn't seen those, and would take them for a part of the answer.
 * @param pauseBefore The player stands before this event. Without it, the player stands at the start.
 */
export function createQuestionPlayer(
  { scenario, module, ticker }: Pick<PlayerOptions, 'scenario' | 'module' | 'ticker'>,
  variant: Variant,
  pauseBefore: Pattern | undefined,
): Player {
  const [entry] = pauseBefore ? findFirstMatches({ scenario, module }, variant, [pauseBefore]) : [];
  const opening = entry ? { index: Math.max(0, entry.event - 1) } : { atUs: scenario.tryStartUs ?? 0 };
  const scene = getScene(scenario, module);
  let leftovers = { fromUs: 0, keys: new Set<string | null>() };
  const player = new Player({
    scene: {
      ...scene,
      draw: (run) =>
        scene
          .draw(run)
          .filter((mark) => run.view.at < leftovers.fromUs || !leftovers.keys.has(getBalloonKey(mark))),
    },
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
  leftovers = { fromUs: player.view().at, keys: new Set(listLeftoverBalloons(player, scene)) };
  player.limitDuration(MAX_PLAYBACK_MS);
  return player;
}
