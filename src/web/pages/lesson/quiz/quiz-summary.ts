/** What a quiz's first answers say about a learner, by the lesson's ideas. An idea is the section that teaches it. */

import { group } from 'd3-array';
import type { FirstAttemptResult } from '#/web/progress/answer';
import { countResults, formatScore } from '#/web/progress/score';
import type { QuestionStanding, Turn } from './quiz-turns';

/** Returns the headings of the ideas that are known, and of those to reread. An idea with a skipped question isn't known. */
export function groupIdeas(standings: readonly QuestionStanding[]): { known: string[]; toReread: string[] } {
  const ideas = [
    ...group(
      standings.map(({ first }) => first),
      ({ question }) => question.section,
    ),
  ];
  const toReread = ideas.filter(([, turns]) =>
    turns.some(({ isCorrect, hints }) => isCorrect === false || (isCorrect && hints > 0)),
  );
  const known = ideas.filter(
    (idea) => !toReread.includes(idea) && idea[1].every(({ isCorrect }) => isCorrect),
  );
  return { known: known.map(([section]) => section), toReread: toReread.map(([section]) => section) };
}

function toResult({ isCorrect, hints }: Turn): FirstAttemptResult | null {
  if (isCorrect === null) return null;
  if (!isCorrect) return 'wrong';
  return hints > 0 ? 'hinted' : 'right';
}

export const formatFirstAnswers = (standings: readonly QuestionStanding[]): string =>
  formatScore(countResults(standings.map(({ first }) => toResult(first))));
