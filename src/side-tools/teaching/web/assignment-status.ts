/** What a student has left to do. It describes what the file will hold, so that they see what the teacher will. */

import { listIds, type Replaceable } from '#/course/grading/successors';
import { formatCount } from '#/engine/text';
import { getPuzzleProgress, type Progress } from '#/web/progress';
import type { LessonProgress } from '#/web/progress/progress';
import type { AssignedCase } from './assigned-work';

export interface ItemStatus {
  readonly isDone: boolean;
  readonly text: string;
}

/** @param questions The lesson's quiz. Undefined if it hasn't loaded. */
export function getLessonItemStatus(
  lesson: LessonProgress,
  questions: readonly Replaceable[] | undefined,
): ItemStatus {
  const answered = Object.keys(lesson.firstAnswers);
  if (!questions) return { isDone: false, text: `${formatCount(answered.length, 'question')} answered` };
  const openCount = questions.filter(
    (question) => !listIds(question).some((id) => answered.includes(id)),
  ).length;
  return {
    isDone: openCount === 0,
    text:
      openCount === 0 ? 'Done' : `Left to do: ${openCount} of ${formatCount(questions.length, 'question')}`,
  };
}

/**
 * @param puzzle The puzzle that has the assigned id, or has replaced it.
 * @param isWin Replays moves. Undefined if the puzzle hasn't loaded.
 */
export function getPuzzleItemStatus(
  progress: Progress,
  puzzle: Replaceable,
  isWin: ((moves: readonly string[]) => boolean) | undefined,
): ItemStatus {
  if (puzzle.replaces?.some((id) => getPuzzleProgress(progress, id).best))
    return { isDone: true, text: 'You solved the puzzle that this one replaces' };
  const { moves, hints, best, credit } = getPuzzleProgress(progress, puzzle.id);
  if (!best && credit.mark === 'revisit')
    return { isDone: false, text: 'You have seen a solution. Solve it yourself to earn the point.' };
  if (!best)
    return { isDone: false, text: moves.length + hints > 0 ? 'Started, not solved yet' : 'Not started' };
  if (isWin && !isWin(best))
    return { isDone: false, text: 'This puzzle has changed since you solved it. Solve it again.' };
  return { isDone: true, text: 'Solved' };
}

export function getDrillItemStatus(cases: readonly AssignedCase[]): ItemStatus {
  const openCount = cases.filter(({ isAnswered }) => !isAnswered).length;
  return {
    isDone: openCount === 0,
    text: openCount === 0 ? 'Done' : `Left to do: ${openCount} of ${formatCount(cases.length, 'case')}`,
  };
}
