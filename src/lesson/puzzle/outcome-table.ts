/** What a learner hears when a run of theirs has ended: whether it fills a cell, and what is left. */

import type { Challenge } from '#/course/schema/challenge';
import { cellsOf, tableProgress } from '#/course/verify/challenge';
import type { LessonProgress } from '../progress/progress';

export type OutcomeTarget = Extract<Challenge['target'], { outcomes: string }>;
type Kept = Pick<LessonProgress['puzzle'], 'cells' | 'ruledOut'>;

/** The observer's word for a cell. */
export const cellOf = (row: string, column: string): string => `${row}, ${column}`;

/** Whether every cell that can be reached has been seen, and how much is settled, in words. */
export function standingOf(
  target: OutcomeTarget,
  kept: Kept,
): { readonly met: boolean; readonly words: string } {
  const { cells, met } = tableProgress(target, new Set(Object.keys(kept.cells)));
  const settled = cells.filter(({ outcome, is }) => is === 'seen' || kept.ruledOut.includes(outcome)).length;
  if (settled === cells.length) return { met, words: 'The table is full.' };
  if (met)
    return {
      met,
      words:
        'Everything that can happen has happened. Press “Never?” in the other cells to see why they can’t.',
    };
  return { met, words: `${settled} of ${cells.length} cells are settled.` };
}

/** `ended`: the cells that the run fills, or what it came to where the table has no cell for that. */
export function heard(
  target: OutcomeTarget,
  kept: Kept,
  ended: readonly string[],
): { readonly fills: readonly string[]; readonly words: string } {
  const cells = ended.filter((cell) => cellsOf(target).includes(cell));
  if (cells.length === 0) {
    if (target.by) return { fills: [], words: 'This run fills no cell.' };
    const where = ended.length === 0 ? '' : `: ${ended.join(', ')}`;
    return { fills: [], words: `This run ended outside the table${where}.` };
  }
  const fills = cells.filter((cell) => !Object.hasOwn(kept.cells, cell));
  if (fills.length > 1) return { fills, words: `${capital(fills.join('; '))}: ${fills.length} new cells.` };
  if (fills.length === 1) return { fills, words: `${capital(fills.join())}: a new cell.` };
  const known = cells.length === 1 ? 'this cell' : 'these cells';
  return { fills, words: `${capital(cells.join('; '))}: you have seen ${known} before. Make another run.` };
}

const capital = (words: string): string => `${words.slice(0, 1).toUpperCase()}${words.slice(1)}`;
