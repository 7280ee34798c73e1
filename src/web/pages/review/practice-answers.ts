/** Reads the answers that were given outside lessons. It needs no lesson's data. */

import type { PracticeAnswer, Progress } from '#/web/progress';
import type { FirstAttemptResult } from '#/web/progress/answer';

/** What has a review schedule. It is named after the question that started it, which may no longer exist. */
export interface Card {
  readonly slug: string;
  readonly cardId: string;
}

/** Stands for the lesson in the cards of generated cases. Their `cardId` is the drill's id. */
export const DRILL_SLUG = 'drill';
/** The same for “Which fallacy bit us?”, whose `cardId` is the incident's id. */
export const INCIDENT_SLUG = 'incident';

export const getCardKey = ({ slug, cardId }: Card): string => `${slug}/${cardId}`;

/** Returns the answers about a lesson, oldest first, each with its card and the question that was asked. */
export const listPracticeAnswers = ({ practice }: Progress, slug: string) =>
  Object.entries(practice)
    .filter(([key]) => key.startsWith(`${slug}/`))
    .flatMap(([key, answers]) => {
      const cardId = key.slice(slug.length + 1);
      return answers.map((answer) => ({ ...answer, cardId, questionId: answer.questionId ?? cardId }));
    })
    .sort((a, b) => a.answeredAtMs - b.answeredAtMs);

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
