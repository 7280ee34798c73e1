/**
 * Tracks progress in an outcome table, whose cells are the ways in which a run can end, and formats feedback
 * on it.
 */

import { getTableProgress, listCells } from '#/course/grading/outcome-table';
import type { Challenge } from '#/course/schema/challenge';
import type { LessonProgress } from '../progress/progress';

export type OutcomeTarget = Extract<Challenge['target'], { outcomes: string }>;
type TableProgress = Pick<LessonProgress['challenge'], 'cells' | 'ruledOut'>;

/** Returns a cell's key, such as "timeout, 1 charge". The protocol reports a run's outcome in the same format. */
export const getCellKey = (row: string, column: string): string => `${row}, ${column}`;

/** Returns whether every reachable cell is filled, and a status message. */
export function getTableStatus(
  target: OutcomeTarget,
  progress: TableProgress,
): { readonly isSolved: boolean; readonly message: string } {
  const { cells, isMet } = getTableProgress(target, new Set(Object.keys(progress.cells)));
  const settledCount = cells.filter(
    ({ outcome, status }) => status === 'seen' || progress.ruledOut.includes(outcome),
  ).length;
  if (settledCount === cells.length) return { isSolved: isMet, message: 'The table is full.' };
  if (isMet)
    return {
      isSolved: isMet,
      message:
        'Everything that can happen has happened. Press “Never?” in the other cells to see why they can’t.',
    };
  return { isSolved: isMet, message: `${settledCount} of ${cells.length} cells are settled.` };
}

/**
 * Returns the cells that a run newly fills, and a message about them.
 * @param outcomes The run's outcomes, which may lie outside the table.
 */
export function evaluateOutcomes(
  target: OutcomeTarget,
  progress: TableProgress,
  outcomes: readonly string[],
): { readonly newCells: readonly string[]; readonly message: string } {
  const cells = outcomes.filter((cell) => listCells(target).includes(cell));
  if (cells.length === 0) {
    if (target.axes) return { newCells: [], message: 'This run fills no cell.' };
    const suffix = outcomes.length === 0 ? '' : `: ${outcomes.join(', ')}`;
    return { newCells: [], message: `This run ended outside the table${suffix}.` };
  }
  const newCells = cells.filter((cell) => !Object.hasOwn(progress.cells, cell));
  if (newCells.length > 1)
    return { newCells, message: `${capitalize(newCells.join('; '))}: ${newCells.length} new cells.` };
  if (newCells.length === 1) return { newCells, message: `${capitalize(newCells.join())}: a new cell.` };
  const noun = cells.length === 1 ? 'this cell' : 'these cells';
  return {
    newCells,
    message: `${capitalize(cells.join('; '))}: you have seen ${noun} before. Make another run.`,
  };
}

const capitalize = (text: string): string => `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`;
