/** The sabotage that is done on a node itself, instead of with a button below the stage. */

import type { Play } from '#/course/puzzles/play';
import type { PuzzleAction } from '#/course/schema/puzzle';
import type { Point } from '#/engine/contracts';
import type { Layout } from '#/engine/presentation/scenes';
import type { Box } from '#/web/drawing/place-labels';
import { measureTag } from '#/web/stage/marks/draw-marks';
import { listSceneBoxes } from '#/web/stage/marks/mark-boxes';
import { listWireBoxes, placeBesideNode, placeTags } from '#/web/stage/marks/place-tags';
import { createStageModel } from '#/web/stage/model/stage-model';
import { createPlayPlayer } from '../playback/create-play-player';

/** A longer label would be wider than its node. */
const MAX_LABEL_LENGTH = 16;
const LOOKAHEAD_MOVES = 5;
/** Messages wait on their wires, with their labels beside them. */
const WIRE_ROOM: Point = [40, 76];

/** Returns the node on which an action starts, if it isn't a link. */
const getActionNode = ({ commands: [first] }: PuzzleAction): string | undefined =>
  first && 'node' in first ? first.node : undefined;

/** Lists the crashes and pauses that are the only one of their node. */
export function listNodeActions({ network: { rules, scenario } }: Play): readonly PuzzleAction[] {
  const faults = (rules.actions ?? []).filter(
    ({ commands: [first] }) => first?.verb === 'crash' || first?.verb === 'pause',
  );
  return faults.filter(
    (action) =>
      action.menu === undefined &&
      action.label.length <= MAX_LABEL_LENGTH &&
      scenario.nodes.some(({ id, host }) => id === getActionNode(action) && host === undefined) &&
      faults.every((other) => other === action || getActionNode(other) !== getActionNode(action)),
  );
}

/** Lists a play, and those that follow from it by waiting. */
function listWaits(play: Play): readonly Play[] {
  const wait = play.moves.length < LOOKAHEAD_MOVES && play.listMoves().find(({ type }) => type === 'wait');
  return wait ? [play, ...listWaits(play.after(wait))] : [play];
}

/** Places each action's button beside its node, clear of what the stage shows after any first move and some waiting. */
function placeButtons(start: Play, layout: Layout) {
  const toModel = (play: Play) => createStageModel(createPlayPlayer(play), layout);
  const model = toModel(start);
  const actions = listNodeActions(start);
  const later = start
    .listMoves()
    .flatMap((move) => listWaits(start.after(move)))
    .filter((play) =>
      play.listMoves().some((move) => move.type === 'action' && actions.includes(move.action)),
    )
    .map(toModel);
  const taken: Box[] = [
    ...placeTags(model),
    ...model.links.flatMap((link) => (link.isQuiet ? [] : listWireBoxes(link, WIRE_ROOM))),
    ...later.flatMap((other) => [...placeTags(other), ...listSceneBoxes(other)]),
  ];
  return actions.flatMap((action) => {
    const place = model.nodes.find(({ id }) => id === getActionNode(action))?.place;
    if (!place) return [];
    const tag: Box = placeBesideNode(model, taken, place, measureTag(action.label));
    taken.push(tag);
    return { action, place, tag };
  });
}

const buttonsByStart = new WeakMap<Play, Partial<Record<Layout, ReturnType<typeof placeButtons>>>>();

/** Returns those that are possible now, each with its node's place and the box of its button, which never moves. */
export function placeNodeActions(play: Play, layout: Layout) {
  if (listNodeActions(play).length === 0) return [];
  const start = play.path[0] as Play;
  const buttons = buttonsByStart.get(start)?.[layout] ?? placeButtons(start, layout);
  buttonsByStart.set(start, { ...buttonsByStart.get(start), [layout]: buttons });
  return play.listMoves().flatMap((move) => {
    const button = move.type === 'action' && buttons.find(({ action }) => action === move.action);
    return button ? { move, place: button.place, tag: button.tag } : [];
  });
}
