/** The addresses of incidents, and the saved answers to them. It needs no incident's data. */

import { type Card, getCardKey, INCIDENT_SLUG } from '#/web/pages/review/practice-answers';
import type { Mark, PracticeAnswer, Progress } from '#/web/progress';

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
