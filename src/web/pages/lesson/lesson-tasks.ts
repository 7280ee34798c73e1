/** The one rule for what a lesson has left to do. Every tick of a puzzle, a quiz or a lesson follows it. */

import type { ListedPuzzle } from '#/course/puzzles/solution';
import {
  getOwn,
  getPuzzleMark,
  getQuestionMark,
  hasFinishedLesson,
  isLessonFinished,
  type LessonProgress,
  type Progress,
} from '#/web/progress/progress';
import type { QuestionStanding } from './quiz/quiz-turns';

/** A finished lesson doesn't ask for a puzzle that it has gained since. */
export const isPuzzleDone = (
  progress: Progress,
  slug: string,
  puzzle: Pick<ListedPuzzle, 'id' | 'replaces' | 'isOptional'>,
): boolean =>
  Boolean(puzzle.isOptional) ||
  getPuzzleMark(progress, puzzle) !== 'open' ||
  hasFinishedLesson(progress, slug);

/**
 * A question is done if its latest answer since the last restart is right, as its dot shows. A question that is new to
 * the learner needs no answer if the lesson is finished, or if the question that it replaces was right.
 */
export function isQuestionDone(lesson: LessonProgress, { latest }: QuestionStanding): boolean {
  if (latest.isCorrect !== null) return latest.isCorrect;
  const { question } = latest;
  // An import keeps a file's marks, but not its count of restarts.
  const wasAnswered = (getOwn(lesson.credits, question.id)?.mark ?? 'open') !== 'open';
  if (wasAnswered || lesson.quizRestarts > 0) return false;
  return isLessonFinished(lesson) || getQuestionMark(lesson, question) === 'unaided';
}
