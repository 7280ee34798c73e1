import { useMemo } from 'react';
import type { ListedPuzzle } from '#/course/puzzles/solution';
import type { Question } from '#/course/schema/quiz';
import type { Mark } from '#/web/progress/credit';
import {
  emptyProgress,
  getLessonProgress,
  getPuzzleMark,
  getPuzzleProgress,
  getQuestionMark,
  type Progress,
} from '#/web/progress/progress';
import { getQuestionProgress } from '#/web/progress/question-progress';
import { useAllProgress } from '#/web/progress/use-progress';
import { getAskedQuestion } from './get-asked-question';
import { listLessonPuzzles } from './list-lesson-puzzles';

export interface QuizStep {
  readonly kind: 'puzzle' | 'question';
  readonly id: string;
  readonly title: string;
  readonly mark: Mark;
  /** False if it was started again, or only has the credit of one that it replaces. */
  readonly isPlayed: boolean;
  /** The lesson can be finished without it. */
  readonly isOptional: boolean;
}

export const isLeftToDo = ({ mark, isOptional }: QuizStep): boolean => mark === 'open' && !isOptional;

/**
 * Lists a lesson's puzzles, its questions, and then its optional puzzles. If the first puzzle is rated hard, the first
 * question comes before it.
 */
export function listQuizSteps(
  slug: string,
  quiz: readonly Question[],
  progress: Progress,
): readonly QuizStep[] {
  const lesson = getLessonProgress(progress, slug);
  const toStep = (puzzle: ListedPuzzle): QuizStep => ({
    kind: 'puzzle',
    id: puzzle.id,
    title: puzzle.title,
    mark: getPuzzleMark(progress, puzzle),
    isPlayed: getPuzzleProgress(progress, puzzle.id).moves.length > 0,
    isOptional: puzzle.isOptional ?? false,
  });
  const questions = quiz.map(
    (question): QuizStep => ({
      kind: 'question',
      id: question.id,
      title: question.name,
      mark: getQuestionMark(lesson, question),
      isPlayed: getQuestionProgress(lesson, getAskedQuestion(lesson, question).id).isFinished,
      isOptional: false,
    }),
  );
  const puzzles = listLessonPuzzles(slug);
  const required = puzzles.filter(({ isOptional }) => !isOptional);
  const warmUpCount = required[0]?.difficulty === 'Hard' ? 1 : 0;
  return [
    ...questions.slice(0, warmUpCount),
    ...required.map(toStep),
    ...questions.slice(warmUpCount),
    ...puzzles.filter(({ isOptional }) => isOptional).map(toStep),
  ];
}

/** All steps are open until the progress has loaded. */
export function useQuizSteps(slug: string, quiz: readonly Question[]): readonly QuizStep[] {
  const progress = useAllProgress() ?? emptyProgress;
  return useMemo(() => listQuizSteps(slug, quiz, progress), [progress, slug, quiz]);
}
