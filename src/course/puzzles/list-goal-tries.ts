/** Lists what a learner can do with the ready-made moves of an opening's harder goal. */

import { groups, range } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import type { Micros } from '#/engine/sim';
import { ms } from '#/engine/units';
import type { LiveSystem } from '../schema/live-system';
import { getSpan, isValidSpan } from './fault-spans';
import type { GoalPuzzle } from './harder-goal';
import { listSliderMoves, removeRepeats, type Try } from './list-tries';
import { findSlider, getMaxDelayUs, readTryDiagram, withSliderValue } from './live';
import { addMoves, type FaultSpan, getMessageId, isLasting } from './live-moves';

/** A bar's middle or end, or an arrow's head. `moveTo` returns null if it can't go to that time. */
type DragPoint = { readonly atUs: Micros; moveTo(atUs: Micros): Try | null };

/** Lists the heads of the late messages' arrows. */
function listHeads(
  puzzle: LiveSystem & Pick<GoalPuzzle, 'faultWindow'>,
  module: ProtocolModule,
  moves: Try,
): DragPoint[] {
  return moves.flatMap((move, index) => {
    if (move.type !== 'late') return [];
    const { arrows = [] } = readTryDiagram(puzzle, module, moves) ?? {};
    const arrow = arrows.find(
      ({ message }) => message && getMessageId(message) === getMessageId(move.message),
    );
    if (!arrow) return [];
    const moveTo = (atUs: Micros) => {
      const wantedUs =
        move.delayUs + ms * Math.floor((Math.min(atUs, puzzle.faultWindow.toUs) - arrow.to) / ms);
      return moves.with(index, {
        ...move,
        delayUs: Math.max(ms, Math.min(wantedUs, getMaxDelayUs(puzzle, 'late'))),
      });
    };
    return { atUs: arrow.to, moveTo };
  });
}

/** Lists the middle of each bar of a try, and the ends that can be dragged. */
function listBarDragPoints(puzzle: GoalPuzzle, moves: Try): DragPoint[] {
  const bars = groups(moves.filter(isLasting), (fault) =>
    JSON.stringify([fault.type, getSpan(puzzle, moves, fault)]),
  );
  return bars.flatMap(([, faults]) => {
    const { fromUs, toUs } = getSpan(puzzle, moves, faults[0] as (typeof faults)[number]);
    function place(span: FaultSpan): Try | null {
      if (!faults.every((fault) => isValidSpan(puzzle, { ...fault, span }))) return null;
      return moves.map((move) => (isLasting(move) && faults.includes(move) ? { ...move, span } : move));
    }
    const window = puzzle.faultWindow;
    const lengthUs = (toUs ?? fromUs) - fromUs;
    const whole: DragPoint = {
      atUs: fromUs + lengthUs / 2,
      moveTo(atUs) {
        const startUs = Math.max(
          window.fromUs,
          Math.min(Math.round(atUs - lengthUs / 2), window.toUs - lengthUs),
        );
        return place({ fromUs: startUs, toUs: toUs === null ? null : startUs + lengthUs });
      },
    };
    const ends: DragPoint[] = [
      { atUs: fromUs, moveTo: (atUs) => place({ fromUs: atUs, toUs }) },
      {
        atUs: toUs ?? window.toUs,
        moveTo: (atUs) => place({ fromUs, toUs: atUs < window.toUs ? atUs : null }),
      },
    ];
    return place({ fromUs, toUs: fromUs + 1 }) ? [whole, ...ends] : [whole];
  });
}

export const listDragPoints = (puzzle: GoalPuzzle, module: ProtocolModule, moves: Try): DragPoint[] => [
  ...listBarDragPoints(puzzle, moves),
  ...listHeads(puzzle, module, moves),
];

/** Lists a try, and what dragging one point to each of `steps + 1` evenly spaced times makes of it. */
function listDrags(puzzle: GoalPuzzle, module: ProtocolModule, moves: Try, steps: number): Try[] {
  const { fromUs, toUs } = puzzle.faultWindow;
  const times = range(steps + 1).map((step) => fromUs + Math.round((step * (toUs - fromUs)) / steps));
  const dragged = listDragPoints(puzzle, module, moves).flatMap(({ moveTo }) => times.map(moveTo));
  return [moves, ...dragged.filter((one) => one !== null)];
}

/** Lists the tries that take no aim: the slider and a drag point at their ends or middles, and the default spans. */
export function listBlindTries(puzzle: GoalPuzzle, module: ProtocolModule, start: Try): readonly Try[] {
  const unplaced = start.map((move) => (isLasting(move) ? { ...move, span: undefined } : move));
  const tries = [unplaced, ...listDrags(puzzle, module, start, 2)];
  const slider = findSlider(puzzle);
  if (!slider) return tries;
  const { min, max, step } = slider;
  const middles = [Math.floor, Math.ceil].map((round) => min + step * round((max - min) / step / 2));
  return tries.flatMap((moves) => [
    moves,
    ...[min, ...middles, max].map((value) => withSliderValue(puzzle, moves, value)),
  ]);
}

/** Lists the drags from some tries, each with every swept value of the slider. */
export function listGoalTries(
  puzzle: GoalPuzzle,
  module: ProtocolModule,
  origins: readonly Try[],
  steps: number,
): readonly Try[] {
  const sliderMoves = listSliderMoves(puzzle);
  const drags = origins.flatMap((moves) => listDrags(puzzle, module, moves, steps));
  return removeRepeats(
    drags.flatMap((moves) => [
      moves,
      moves.filter(({ type }) => type !== 'slider'),
      ...sliderMoves.map((move) => addMoves(moves, [move])),
    ]),
  );
}
