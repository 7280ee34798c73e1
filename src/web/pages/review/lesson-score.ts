/** Which answers count for a learner's score in some lessons. It loads no lesson. */

import { quizQuestions } from 'virtual:lesson-practice-index';
import { listIds, type Replaceable } from '#/course/grading/successors';
import type { FirstAttemptResult } from '#/web/progress/answer';
import { getLessonProgress, getOwn, type Progress } from '#/web/progress/progress';
import { countResults, type Score } from '#/web/progress/score';
import { getResult, listPracticeAnswers } from './practice-answers';

export const SCORE_RULE =
  'Each quiz question counts once: your first answer in the lesson, or your latest in Review or Test me.';

/** Returns the result that counts for a question of a quiz, or null. Its twin and what it replaces count as itself. */
export function findResult(
  slug: string,
  question: Replaceable,
  progress: Progress,
): FirstAttemptResult | null {
  const ids = listIds(question);
  const askedIds = ids.flatMap((id) => [id, `${id}-twin`]);
  const { firstAnswers } = getLessonProgress(progress, slug);
  const answer =
    listPracticeAnswers(progress, slug).findLast(({ questionId }) => askedIds.includes(questionId)) ??
    ids.flatMap((id) => getOwn(firstAnswers, id) ?? []).at(-1);
  return answer ? getResult(answer) : null;
}

/** Scores every question in the quizzes of some lessons. */
export const getScore = (lessons: readonly { readonly slug: string }[], progress: Progress): Score =>
  countResults(
    lessons.flatMap(({ slug }) =>
      (quizQuestions[slug] ?? []).map((question) => findResult(slug, question, progress)),
    ),
  );

/**
 * Returns the item with the largest share of wrong answers, or undefined if none has any. Each gets two right answers
 * to begin with, so that a single miss doesn't outweigh many.
 */
export function findWeakest<T extends { readonly score: Score }>(items: readonly T[]): T | undefined {
  const getShare = ({ score: { right, hinted, wrong } }: T) => wrong / (right + hinted + wrong + 2);
  return items.filter(({ score }) => score.wrong > 0).sort((a, b) => getShare(b) - getShare(a))[0];
}
