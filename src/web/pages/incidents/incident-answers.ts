/** The addresses of incidents, and the saved answers to them. It needs no incident's data. */

import { type Card, getCardKey } from '#/web/pages/review/practice-answers';
import type { Mark, PracticeAnswer, Progress } from '#/web/progress';

/** Stands for the lesson in the review cards of incidents. Their `cardId` is the incident's id. */
export const INCIDENT_SLUG = 'incident';

export const getIncidentCard = (id: string): Card => ({ slug: INCIDENT_SLUG, cardId: id });

/** Returns the first attempt, and then those in reviews. Empty if the incident was never answered. */
export const listIncidentAnswers = ({ practice }: Progress, id: string): readonly PracticeAnswer[] =>
  practice[getCardKey(getIncidentCard(id))] ?? [];

export const getIncidentPath = (id: string): string => `incidents/${id}/`;

/** A miss is to be revisited, until a review gets it right. */
export function getIncidentMark(progress: Progress, id: string): Mark {
  const answers = listIncidentAnswers(progress, id);
  if (answers.length === 0) return 'open';
  return answers.some(({ isCorrect }) => isCorrect) ? 'unaided' : 'revisit';
}
