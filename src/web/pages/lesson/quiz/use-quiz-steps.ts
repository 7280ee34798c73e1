import { useMemo } from 'react';
import type { Question } from '#/course/schema/quiz';
import type { Mark } from '#/web/progress/credit';
import {
  emptyProgress,
  getLessonProgress,
  getPuzzleMark,
  getPuzzleProgress,
  getQuestionMark,
} from '#/web/progress/progress';
import { getQuestionProgress } from '#/web/progress/question-progress';
import { useAllProgress } from '#/web/progress/use-progress';
import { listLessonPuzzles } from './list-lesson-puzzles';

export interface QuizStep {
  readonly kind: 'puzzle' | 'question';
  readonly id: string;
  readonly title: string;
  readonly mark: Mark;
  /** False if it was started again, or only has the credit of one that it replaces. */
  readonly isPlayed: boolean;
  /** For a question, the heading of the section that explains it. */
  readonly section?: string;
}

/** Lists a lesson's puzzles, and then its questions. All are open until the progress has loaded. */
export function useQuizSteps(slug: string, quiz: readonly Question[]): readonly QuizStep[] {
  const progress = useAllProgress() ?? emptyProgress;
  return useMemo(() => {
    const lesson = getLessonProgress(progress, slug);
    return [
      ...listLessonPuzzles(slug).map((puzzle): QuizStep => {
        const { id, title } = puzzle;
        const isPlayed = getPuzzleProgress(progress, id).moves.length > 0;
        return { kind: 'puzzle', id, title, mark: getPuzzleMark(progress, puzzle), isPlayed };
      }),
      ...quiz.map((question): QuizStep => {
        const { id, name, section } = question;
        const isPlayed = getQuestionProgress(lesson, id).isFinished;
        return {
          kind: 'question',
          id,
          title: name,
          mark: getQuestionMark(lesson, question),
          isPlayed,
          section,
        };
      }),
    ];
  }, [progress, slug, quiz]);
}
