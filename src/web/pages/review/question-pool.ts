/** The questions that Review and the final test can ask about a lesson, and which of them a learner has seen. */

import { getTwinQuestion } from '#/course/grading/choices';
import { listIds } from '#/course/grading/successors';
import { listQuestions } from '#/course/list-questions';
import type { LessonData } from '#/course/schema/lesson';
import type { Question } from '#/course/schema/quiz';
import { getLessonProgress, type Progress } from '#/web/progress';
import { listPracticeAnswers } from './practice-answers';

export interface Candidate {
  readonly question: Question;
  /** The question's id, or for a twin that of its original. */
  readonly originalId: string;
  readonly source: 'quiz' | 'final' | 'twin';
}

export interface QuestionPool {
  readonly slug: string;
  /** The final test's question first, then the twins, then the quiz. */
  readonly candidates: readonly Candidate[];
}

export function createPool(slug: string, data: Pick<LessonData, 'quiz' | 'finalQuestion'>): QuestionPool {
  const toCandidates = (questions: readonly Question[], source: Candidate['source']) =>
    questions.map((question) => ({ question, originalId: question.id, source }));
  const twins = listQuestions(data).flatMap((original): Candidate[] => {
    const question = original.kind === 'predict' && getTwinQuestion(original);
    return question ? [{ question, originalId: original.id, source: 'twin' }] : [];
  });
  const final = toCandidates(data.finalQuestion ? [data.finalQuestion] : [], 'final');
  return { slug, candidates: [...final, ...twins, ...toCandidates(data.quiz, 'quiz')] };
}

export const NEVER_SEEN = -1;

/** Returns when a question was last asked, in epoch milliseconds: 0 if only in its lesson, or `NEVER_SEEN`. */
export function getLastSeenMs(slug: string, { question, originalId }: Candidate, progress: Progress): number {
  // A twin is also asked after a miss of its original. A successor is often much like the question it replaces.
  const hasShown = (id: string, isCorrect: boolean) =>
    listIds(question).includes(id) || (id === originalId && !isCorrect);
  const latest = listPracticeAnswers(progress, slug).findLast(({ questionId, isCorrect }) =>
    hasShown(questionId, isCorrect),
  );
  if (latest) return latest.answeredAtMs;
  const lesson = getLessonProgress(progress, slug);
  const isSeenInLesson =
    Object.hasOwn(lesson.credits, question.id) ||
    Object.entries(lesson.firstAnswers).some(([id, { isCorrect }]) => hasShown(id, isCorrect)) ||
    Object.entries(lesson.questions).some(([id, { responses }]) => hasShown(id, responses.length < 2));
  return isSeenInLesson ? 0 : NEVER_SEEN;
}
