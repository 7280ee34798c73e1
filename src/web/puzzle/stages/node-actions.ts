/** The sabotage that is done on a node itself, instead of with a button below the stage. */

import type { Play } from '#/course/puzzles/play';
import type { PuzzleAction } from '#/course/schema/puzzle';
import type { Box } from '#/web/drawing/place-labels';
import { measureTag } from '#/web/stage/marks/draw-marks';
import { placeBesideNode, placeTags } from '#/web/stage/marks/place-tags';
import type { StageModel } from '#/web/stage/model/stage-model';

/** A longer label would be wider than its node. */
const MAX_LABEL_LENGTH = 16;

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

/** Returns those that are possible now, each with its node's place and the box of a button beside it. */
export function placeNodeActions(play: Play, model: StageModel) {
  const actions = listNodeActions(play);
  const taken: Box[] = [...placeTags(model)];
  return play.listMoves().flatMap((next) => {
    if (next.type !== 'action' || !actions.includes(next.action)) return [];
    const place = model.nodes.find(({ id }) => id === getActionNode(next.action))?.place;
    if (!place) return [];
    const tag: Box = placeBesideNode(model, taken, place, measureTag(next.action.label));
    taken.push(tag);
    return { move: next, place, tag };
  });
}
