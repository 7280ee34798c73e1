import { quizQuestions } from 'virtual:lesson-practice-index';
import { puzzles } from 'virtual:lesson-puzzle-index';
import { getPuzzleAnchor, QUIZ_ANCHOR } from '#/course/heading-id';
import { isPuzzleDone } from '#/web/pages/lesson/lesson-tasks';
import {
  getLessonProgress,
  getLessonStatus,
  getPuzzleProgress,
  getQuestionMark,
  type Progress,
} from '#/web/progress/progress';

/**
 * Returns the path at which a lesson's work goes on: a quiz that is half answered, or else the next open puzzle from the
 * one last played, or else the quiz. A new or finished lesson opens at its top. It needs no download.
 */
export function getResumePath(progress: Progress, slug: string): string {
  const path = `/learn/${slug}/`;
  const lesson = getLessonProgress(progress, slug);
  if (getLessonStatus(lesson) !== 'started') return path;
  const isQuizStarted = Object.keys(lesson.questions).length > 0;
  const hasUntried = quizQuestions[slug]?.some((question) => getQuestionMark(lesson, question) === 'open');
  if (isQuizStarted && hasUntried) return `${path}#${QUIZ_ANCHOR}`;

  const own = puzzles.filter((puzzle) => puzzle.lesson === slug && !puzzle.isOptional);
  const timesMs = own.map(({ id }) => getPuzzleProgress(progress, id).movedAtMs);
  const ahead = own.slice(timesMs.indexOf(Math.max(...timesMs)));
  // Skipped puzzles come after the quiz.
  const next = (isQuizStarted ? [...ahead, ...own] : ahead).find(
    (puzzle) => !isPuzzleDone(progress, slug, puzzle),
  );
  return `${path}#${next ? getPuzzleAnchor(next.id) : QUIZ_ANCHOR}`;
}
