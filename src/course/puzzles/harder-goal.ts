/** The optional goals that follow an opening's win, and those of a sandbox. */

import type { ProtocolModule } from '#/engine/contracts';
import type { HarderGoal, LivePuzzle, OpeningGoal } from '../schema/puzzle';
import type { LiveSystem } from '../schema/sandbox';
import { getStartUs } from './fault-spans';
import { parseTry } from './live';
import { formatWithoutSpan, parseLiveMove } from './live-moves';

/**
 * Returns the key of a goal's play among the puzzles' in the progress. No puzzle has such an id, so no score counts it.
 * @param puzzleId That of the opening, which a sandbox `replays`.
 */
export const getGoalKey = (puzzleId: string, { id }: HarderGoal): string => `${puzzleId}/${id}`;

export type GoalPuzzle = LivePuzzle &
  Pick<OpeningGoal, 'start'> &
  Required<Pick<LiveSystem, 'faultWindow' | 'hasFixedFaults'>>;

/** Returns an opening's harder goal as a puzzle of its own. */
export function toGoalPuzzle(puzzle: LivePuzzle, goal: OpeningGoal): GoalPuzzle {
  const system = { ...puzzle, ...goal.system, scenario: goal.system?.scenario ?? puzzle.scenario };
  const { scenario, timeline, slider } = system;
  return {
    ...system,
    id: getGoalKey(puzzle.id, goal),
    rules: goal.text,
    hints: [goal.hint],
    goal: goal.when,
    start: goal.start,
    solution: goal.solution,
    outcomes: [...(goal.outcomes ?? []), ...(puzzle.outcomes ?? [])],
    explanations: goal.explanations,
    misses: goal.misses,
    harderGoal: undefined,
    slider: goal.start.some((id) => parseLiveMove(id)?.type === 'slider') ? slider : undefined,
    faultWindow: { fromUs: getStartUs(scenario), toUs: timeline?.untilUs ?? scenario.stop.atUs },
    hasFixedFaults: true,
  };
}

/** Whether moves, which may come from outside, are valid and have exactly the goal's faults, at any times. */
export function isWithinBudget(puzzle: GoalPuzzle, module: ProtocolModule, ids: readonly string[]): boolean {
  const [given, allowed] = [ids, puzzle.start].map((list) =>
    parseTry(puzzle, module, list)
      ?.filter(({ type }) => type !== 'slider')
      .map(formatWithoutSpan)
      .sort()
      .join(),
  );
  return given !== undefined && given === allowed;
}
