/** What a student has left to do. It describes what the file will hold, so that they see what the teacher will. */

import type { Grader } from '#/course/assignments/grade-work';
import type { SavedPlay } from '#/course/puzzles/solution';
import { formatCount } from '#/engine/text';
import { type ExerciseProgress, findLastPassingDraft, getFirstAnswers } from '#/web/progress';
import type { LessonProgress } from '#/web/progress/progress';

export interface ItemStatus {
  readonly isDone: boolean;
  readonly text: string;
}

/** A test can take minutes. */
const MAX_RETESTED_DRAFTS = 10;

/** @param questionIds The lesson's quiz. Undefined if it hasn't loaded. */
export function getLessonItemStatus(
  lesson: LessonProgress,
  questionIds: readonly string[] | undefined,
): ItemStatus {
  const answered = Object.keys(getFirstAnswers(lesson));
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

/** True for work from a release that recorded a pass, but not which code had passed. */
export const isPassingDraftUnknown = (exercise: ExerciseProgress): boolean =>
  exercise.isSolved && !findLastPassingDraft(exercise);

/** Tests the latest drafts, newest first, and returns the first that passes. */
export async function retestDrafts(slug: string, { drafts }: ExerciseProgress, testCode: Grader['testCode']) {
  for (const draft of drafts.slice(-MAX_RETESTED_DRAFTS).reverse())
    if ((await testCode(slug, draft.source)).verdict === 'passed') return draft;
  return undefined;
}

export function getExerciseItemStatus(exercise: ExerciseProgress, isRetesting: boolean): ItemStatus {
  if (findLastPassingDraft(exercise)) return { isDone: true, text: 'Passed' };
  if (!exercise.isSolved)
    return { isDone: false, text: exercise.drafts.length === 0 ? 'Not started' : 'Started, not passed yet' };
  const text = isRetesting
    ? 'Testing your drafts, to find the code that passed…'
    : 'You passed this earlier, but the code that passed wasn’t found. Open it, and pass the test again.';
  return { isDone: false, text };
}
