/** What a quiz's first answers say about a learner, by the lesson's ideas. An idea is the section that teaches it. */

import { groups } from 'd3-array';
import type { FirstAttemptResult } from '#/web/progress/answer';
import { countResults, type Score } from '#/web/progress/score';
import type { QuestionStanding, Turn } from './quiz-turns';

export interface Idea {
  /** Its heading. */
  readonly section: string;
  readonly score: Score;
}

function toResult({ isCorrect, hints }: Turn): FirstAttemptResult | null {
  if (isCorrect === null) return null;
  if (!isCorrect) return 'wrong';
  return hints > 0 ? 'hinted' : 'right';
}

export const scoreFirstAnswers = (standings: readonly QuestionStanding[]): Score =>
  countResults(standings.map(({ first }) => toResult(first)));

/** An idea with a miss or a hint is to reread. One with a skipped question isn't known yet. */
export function groupIdeas(standings: readonly QuestionStanding[]): { known: Idea[]; toReread: Idea[] } {
  const ideas = groups(standings, ({ first }) => first.question.section).map(([section, own]) => ({
    section,
    score: scoreFirstAnswers(own),
  }));
  return {
    known: ideas.filter(({ score }) => score.wrong + score.hinted + score.untried === 0),
    toReread: ideas.filter(({ score }) => score.wrong + score.hinted > 0),
  };
}
