import { useMemo } from 'react';
import type { hasUncorrectedMiss } from '#/course/grading/question-state';
import type { Question } from '#/course/schema/quiz';
import { emptyProgress, getLessonProgress, getPuzzleProgress } from '#/web/progress/progress';
import { getQuestionProgress } from '#/web/progress/question-progress';
import { useAllProgress } from '#/web/progress/use-progress';
import { listLessonPuzzles } from './list-lesson-puzzles';

export interface QuizStep {
  readonly kind: 'puzzle' | 'question';
  readonly id: string;
  readonly title: string;
  readonly isDone: boolean;
  /** For a question that ended on a miss, the heading of the section that explains it. */
  readonly sectionToReread?: string | undefined;
}

/**
 * Lists a lesson's puzzles, and then its questions. None is done until the progress has loaded.
 * @param isMissed Undefined until the graders have loaded.
 */
export function useQuizSteps(
  slug: string,
  quiz: readonly Question[],
  isMissed?: typeof hasUncorrectedMiss,
): readonly QuizStep[] {
  const progress = useAllProgress() ?? emptyProgress;
  return useMemo(() => {
    const lesson = getLessonProgress(progress, slug);
    return [
      ...listLessonPuzzles(slug).map(({ id, title }): QuizStep => {
        const isDone = getPuzzleProgress(progress, id).best !== null;
        return { kind: 'puzzle', id, title, isDone };
      }),
      ...quiz.map((question): QuizStep => {
        const { id, name, section } = question;
        const { isFinished: isDone, responses } = getQuestionProgress(lesson, id);
        const sectionToReread = isMissed?.(question, responses) ? section : undefined;
        return { kind: 'question', id, title: name, isDone, sectionToReread };
      }),
    ];
  }, [progress, slug, quiz, isMissed]);
}
