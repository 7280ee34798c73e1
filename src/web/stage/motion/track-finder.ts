/** Finds where messages travel on the stage. */

import type { Point, Token } from '#/engine/contracts';
import type { MessageName } from '#/engine/sim';
import { getDirection, getDistance, getHalfExtent } from '#/web/drawing/geometry';
import { getWireMargin, listSceneBoxes } from '../marks/mark-boxes';
import { placeTags } from '../marks/place-tags';
import { findRoute, type Route, type StageModel } from '../model/stage-model';
import { drawLateMessage, drawMessage, type MessageDrawing } from './draw-message';
import { createTrack, type Surroundings, type Track } from './place-flights';

/** From the middle of a crack to that of a message that it has stopped. */
export const CRACK_MARGIN = 12;

export const getMessageKey = ({ from, to, kind, nth }: Omit<MessageName, 'copy'>): string =>
  `${from} ${to} ${kind} ${nth}`;

/** Returns the distance from a message's middle to just ahead of it. */
export const getReach = ({ link }: Route, size: Point): number =>
  6 + getHalfExtent(size, getDirection(link.segment));

/** The simulator loses a message halfway, which on a cut link is where it reaches the crack. */
export function toDrawnProgress(route: Route, progress: number, size: Point): number {
  const { crackAt, link } = route;
  if (crackAt === null) return progress;
  const reach = getReach(route, size);
  return Math.min(1, 2 * progress) * Math.max(crackAt / 2, crackAt - reach / getDistance(...link.segment));
}

export type TrackFinder = ReturnType<typeof createTrackFinder>;

/** Finds the ways of messages and their labels through one drawing of the scene, each when it is first needed. */
export function createTrackFinder(model: StageModel) {
  const routes = new Map<string, Route | null>();
  const getRoute = (ref: MessageName) => {
    const key = `${ref.from} ${ref.to}`;
    if (!routes.has(key)) routes.set(key, findRoute(model, ref));
    return routes.get(key) ?? null;
  };
  const tracks = new Map<string, Track>();
  let surroundings: Surroundings | undefined;
  function getTrack(name: MessageName, route: Route, token: Token, draw: (token: Token) => MessageDrawing) {
    const key = `${name.from} ${name.to} ${draw === drawMessage} ${draw === drawLateMessage} ${JSON.stringify(token)}`;
    surroundings ??= { size: model.size, obstacles: listSceneBoxes(model), tags: placeTags(model) };
    if (!tracks.has(key))
      tracks.set(
        key,
        createTrack(
          route,
          draw(token),
          [
            getWireMargin(model.marks, name.from, route.getPoint(0, 0)),
            getWireMargin(model.marks, name.to, route.getPoint(1, 0)),
          ],
          surroundings,
        ),
      );
    return tracks.get(key) as Track;
  }

  return { getRoute, getTrack };
}
