/** What a student has left to do. It describes what the file will hold, so that they see what the teacher will. */

import type { SavedPlay } from '#/course/puzzles/solution';
import { formatCount } from '#/engine/text';
import { type ExerciseProgress, findLastPassingDraft } from '#/web/progress';
import type { LessonProgress } from '#/web/progress/progress';

export interface ItemStatus {
  readonly isDone: boolean;
  readonly text: string;
}

/** @param questionIds The lesson's quiz. Undefined if it hasn't loaded. */
export function getLessonItemStatus(
  lesson: LessonProgress,
  questionIds: readonly string[] | undefined,
): ItemStatus {
  const answered = Object.keys(lesson.firstAnswers);
  if (!questionIds) return { isDone: false, text: `${formatCount(answered.length, 'question')} answered` };
  const openCount = questionIds.filter((id) => !answered.includes(id)).length;
  return {
    isDone: openCount === 0,
    text:
      openCount === 0 ? 'Done' : `Left to do: ${openCount} of ${formatCount(questionIds.length, 'question')}`,
  };
}

/** @param isWin Replays moves. Undefined if the puzzle hasn't loaded. */
export function getPuzzleItemStatus(
  { moves, hints, best }: SavedPlay,
  isWin: ((moves: readonly string[]) => boolean) | undefined,
): ItemStatus {
  if (!best)
    return { isDone: false, text: moves.length + hints > 0 ? 'Started, not solved yet' : 'Not started' };
  if (isWin && !isWin(best))
    return { isDone: false, text: 'This puzzle has changed since you solved it. Solve it again.' };
  return { isDone: true, text: 'Solved' };
}

export function getExerciseItemStatus(exercise: ExerciseProgress): ItemStatus {
  if (findLastPassingDraft(exercise)) return { isDone: true, text: 'Passed' };
  return { isDone: false, text: exercise.drafts.length === 0 ? 'Not started' : 'Started, not passed yet' };
}
