/** The one definition of a learner's score. It loads no lesson. */

import { quizQuestions } from 'virtual:lesson-practice-index';
import { listIds, type Replaceable } from '#/course/grading/successors';
import type { FirstAttemptResult } from '#/web/progress/answer';
import { getLessonProgress, getOwn, type Progress } from '#/web/progress/progress';
import { getResult, listPracticeAnswers } from './practice-answers';

export const SCORE_RULE =
  'Your score counts your first answer to each quiz question. An answer in Review or Test me replaces it, but a retry doesn’t.';

export type Score = Readonly<Record<FirstAttemptResult | 'untried', number>>;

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

/** @param results Null for a question that was skipped, or never asked. */
export function countResults(results: readonly (FirstAttemptResult | null)[]): Score {
  const score = { right: 0, hinted: 0, wrong: 0, untried: 0 };
  for (const result of results) score[result ?? 'untried'] += 1;
  return score;
}

/** Scores every question in the quizzes of some lessons. */
export const getScore = (lessons: readonly { readonly slug: string }[], progress: Progress): Score =>
  countResults(
    lessons.flatMap(({ slug }) =>
      (quizQuestions[slug] ?? []).map((question) => findResult(slug, question, progress)),
    ),
  );

/** Returns a text such as "3 right, 2 wrong, 19 not tried". */
export function formatScore({ right, hinted, wrong, untried }: Score): string {
  if (right + hinted + wrong === 0) return `${untried} not tried`;
  return [
    `${right} right`,
    hinted > 0 && `${hinted} with a hint`,
    `${wrong} wrong`,
    untried > 0 && `${untried} not tried`,
  ]
    .filter(Boolean)
    .join(', ');
}

/**
 * Returns the item with the largest share of wrong answers, or undefined if none has any. Each gets two right answers
 * to begin with, so that a single miss doesn't outweigh many.
 */
export function findWeakest<T extends { readonly score: Score }>(items: readonly T[]): T | undefined {
  const getShare = ({ score: { right, hinted, wrong } }: T) => wrong / (right + hinted + wrong + 2);
  return items.filter(({ score }) => score.wrong > 0).sort((a, b) => getShare(b) - getShare(a))[0];
}
