/** Draws what moves, as a pure function of the run and the time: messages, losses, timers, clock hands and ripples. */

import type { Entry, Micros } from '#/engine/sim';
import type { Box } from '#/web/drawing/place-labels';
import type { Shape } from '#/web/drawing/shapes';
import { EFFECT_MS, type Player } from '#/web/player';
import { createFlightPlacer, drawFlights, listFlights, type PlacedMessage } from './draw-flights';
import { createFallDrawer, listLastingLosses, listLosses } from './draw-losses';
import { createRippleDrawer } from './draw-ripples';
import { createStreamDrawer } from './draw-stream';
import { drawTimersAndDials, type TurnableClocks } from './draw-timers-and-dials';
import { getThinning } from './frame-monitor';
import type { StageModel } from './stage-model';
import { createTrackFinder } from './track-finder';

export interface Motion {
  /** The visible messages. Empty for a stream. */
  placeMessages(now: Micros): readonly PlacedMessage[];
  /** The room that messages, lasting losses and their labels take, each with its text or kind. */
  listBoxes(now: Micros): readonly (Box & { readonly name: string })[];
  /** @param thinning Draws one in this many dots of a dense stream. By default, it follows the frame rate. */
  draw(now: Micros, thinning?: number): readonly Shape[];
}

export interface MotionOptions {
  readonly turnableClocks?: TurnableClocks;
  /** Shows the last loss on each link crossed out, for a frame on which playback stays. */
  readonly keepsLosses?: boolean;
}

/** Lists the entries whose effects may still show. */
function listRecentEntries(
  player: Player,
  { scene, sceneRun, view }: StageModel,
  durationUs: number,
): readonly Entry[] {
  return scene.sampleEvery === undefined
    ? sceneRun.getRecentEntries(durationUs)
    : player.pinnedEntries().filter(({ at }) => at >= view.at - durationUs);
}

/**
 * Prepares the motion between the model's event and the next. Most of that is finding tracks, so events that share a
 * drawing should share its track finder.
 */
export function createMotion(
  player: Player,
  model: StageModel,
  { turnableClocks = false, keepsLosses = false }: MotionOptions = {},
  trackFinder = createTrackFinder(model),
): Motion {
  const usPerMs = player.scenario.playbackUsPerSecond / 1000;
  const isStream = model.scene.sampleEvery !== undefined;
  const { hasEnded } = model.sceneRun;

  const flights = isStream ? [] : listFlights(player, model, trackFinder);
  const lastingLosses = isStream ? [] : listLastingLosses(player, model, trackFinder, keepsLosses);
  const placeAt = createFlightPlacer(flights, lastingLosses, usPerMs);
  const drawStream = isStream && !hasEnded ? createStreamDrawer(player, model, trackFinder) : null;

  // On a frame that stays, a passing effect would freeze halfway.
  const isStill = hasEnded || keepsLosses;
  const recent = isStill ? [] : listRecentEntries(player, model, EFFECT_MS * usPerMs);
  const drawFalls = createFallDrawer(
    player,
    model,
    trackFinder,
    isStill ? [] : listLosses(player, recent, flights),
  );
  const drawRipples = createRippleDrawer(player, model, recent);

  return {
    placeMessages(now) {
      const { placed, crowd } = placeAt(now);
      return [...placed, ...crowd].flatMap(({ message, at }) => (message ? { message, at } : []));
    },
    listBoxes: (now) =>
      placeAt(now).placed.flatMap(({ token, at, size, labelBox }) => {
        const name = token.text ?? token.glyph ?? 'dot';
        return [
          { name: `message “${name}”`, at, size },
          ...(labelBox ? [{ name: `label “${name}”`, ...labelBox }] : []),
        ];
      }),
    draw: (now, thinning = getThinning(player)) => [
      ...(thinning > 1 ? [] : drawRipples(now)),
      ...drawTimersAndDials(model, now, turnableClocks),
      ...(drawStream?.(now, thinning) ?? []),
      ...drawFalls(now),
      ...drawFlights(placeAt(now)),
    ],
  };
}
