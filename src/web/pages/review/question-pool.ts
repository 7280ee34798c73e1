/** The questions that Review, Test me and the final test can ask about a lesson, and which of them a learner has seen. */

import { getTwinQuestion } from '#/course/grading/choices';
import { listIds } from '#/course/grading/successors';
import type { LessonData } from '#/course/schema/lesson';
import type { Question } from '#/course/schema/quiz';
import { getLessonProgress, type Progress } from '#/web/progress';
import { listPracticeAnswers } from './practice-answers';

export interface Candidate {
  readonly question: Question;
  /** The question's id, or for a twin that of its original. */
  readonly originalId: string;
  /** A twin has the source of its original. */
  readonly source: 'quiz' | 'final';
}

export interface QuestionPool {
  readonly slug: string;
  /** The final test's question and its twin first, then the quiz's twins, then the quiz. */
  readonly candidates: readonly Candidate[];
}

export function createPool(slug: string, data: Pick<LessonData, 'quiz' | 'finalQuestion'>): QuestionPool {
  const toOriginals = (questions: readonly Question[], source: Candidate['source']) =>
    questions.map((question) => ({ question, originalId: question.id, source }));
  const toTwins = (originals: readonly Candidate[]) =>
    originals.flatMap((original) => {
      const question = original.question.kind === 'predict' && getTwinQuestion(original.question);
      return question ? { ...original, question } : [];
    });
  const final = toOriginals(data.finalQuestion ? [data.finalQuestion] : [], 'final');
  const quiz = toOriginals(data.quiz, 'quiz');
  return { slug, candidates: [...final, ...toTwins(final), ...toTwins(quiz), ...quiz] };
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
