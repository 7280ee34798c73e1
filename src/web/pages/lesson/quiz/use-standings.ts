/** Where a lesson's questions stand. The graders load only once there is an answer, because the first screen needs none. */

import { useEffect, useMemo } from 'react';
import { create } from 'zustand';
import type { Question } from '#/course/schema/quiz';
import { useLessonProgress } from '#/web/progress/use-progress';
import { isQuestionDone } from '../lesson-tasks';
import type { QuestionStanding } from './quiz-turns';

const useTurns = create<typeof import('./quiz-turns') | null>(() => null);

/** @throws If the download fails. */
export const loadTurns = async (): Promise<void> => useTurns.setState(await import('./quiz-turns'), true);

function createUntried(question: Question): QuestionStanding {
  const turn = { question, asked: question, round: 0, lastPromptId: undefined, hints: 0, isCorrect: null };
  return { first: turn, latest: turn, open: turn, turns: [turn] };
}

/** Every question is untried until the progress and the graders have loaded. */
export function useStandings(slug: string, quiz: readonly Question[]): readonly QuestionStanding[] {
  const progress = useLessonProgress(slug);
  const turns = useTurns();
  const hasAnswers = Object.keys(progress.questions).length > 0;
  useEffect(() => {
    // The boot script tells the reader about a failure.
    if (hasAnswers) loadTurns().catch(() => {});
  }, [hasAnswers]);
  return useMemo(
    () => quiz.map((question) => turns?.getStanding(progress, question) ?? createUntried(question)),
    [turns, progress, quiz],
  );
}

export function useIsQuizDone(slug: string, quiz: readonly Question[]): boolean {
  const progress = useLessonProgress(slug);
  return useStandings(slug, quiz).every((standing) => isQuestionDone(progress, standing));
}
