/** Reads the answers that were given outside lessons. It needs no lesson's data. */

import type { FirstAttemptResult } from '#/web/progress/answer';
import { getLessonProgress, type PracticeAnswer, type Progress } from '#/web/progress/progress';

/** What has a review schedule. It is named after the question that started it, which may no longer exist. */
export interface Card {
  readonly slug: string;
  readonly cardId: string;
}

/** Stands for the lesson in the cards of generated cases. Their `cardId` is the drill's id. */
export const DRILL_SLUG = 'drill';
/** The same for “Which fallacy caused this?”, whose `cardId` is the incident's id. */
export const INCIDENT_SLUG = 'incident';

export const getCardKey = ({ slug, cardId }: Card): string => `${slug}/${cardId}`;

interface ListedAnswer extends PracticeAnswer {
  readonly cardId: string;
  readonly questionId: string;
}

function groupBySlug(practice: Progress['practice']): Map<string, ListedAnswer[]> {
  const groups = new Map<string, ListedAnswer[]>();
  for (const [key, answers] of Object.entries(practice)) {
    const [slug = ''] = key.split('/');
    const cardId = key.slice(slug.length + 1);
    const group = groups.get(slug) ?? [];
    for (const answer of answers) group.push({ ...answer, cardId, questionId: answer.questionId ?? cardId });
    groups.set(slug, group);
  }
  for (const group of groups.values()) group.sort((a, b) => a.answeredAtMs - b.answeredAtMs);
  return groups;
}

const groupsCache = new WeakMap<Progress['practice'], Map<string, ListedAnswer[]>>();

/** Returns the answers about a lesson, oldest first, each with its card and the question that was asked. */
export function listPracticeAnswers({ practice }: Progress, slug: string): readonly ListedAnswer[] {
  const groups = groupsCache.get(practice) ?? groupBySlug(practice);
  groupsCache.set(practice, groups);
  return groups.get(slug) ?? [];
}

/** Returns the ids of a lesson's cards that were ever missed, in its quiz or later. */
export const listMissedCardIds = (progress: Progress, slug: string): string[] => [
  ...Object.entries(getLessonProgress(progress, slug).firstAnswers).flatMap(([id, { isCorrect }]) =>
    isCorrect ? [] : id,
  ),
  ...listPracticeAnswers(progress, slug).flatMap(({ cardId, isCorrect }) => (isCorrect ? [] : cardId)),
];

export const listTestAnswers = (progress: Progress, slug: string) =>
  listPracticeAnswers(progress, slug).filter(({ mode }) => mode === 'final-test');

export function getResult({
  isCorrect,
  hints = 0,
}: Pick<PracticeAnswer, 'isCorrect' | 'hints'>): FirstAttemptResult {
  if (!isCorrect) return 'wrong';
  return hints > 0 ? 'hinted' : 'right';
}

/**
 * Returns the one of these answers that counts in the final test: the first that passed, or else the latest. So a miss
 * in another tab or an imported file takes no pass away.
 */
export function findTestAnswer(answers: ReturnType<typeof listTestAnswers>) {
  const answer = answers.find((other) => getResult(other) === 'right') ?? answers.at(-1);
  return (
    answer && { result: getResult(answer), questionId: answer.questionId, isRetake: answer !== answers[0] }
  );
}
