/** What a quiz's first answers say about a learner, by the lesson's ideas. An idea is the section that teaches it. */

import { group } from 'd3-array';
import type { QuestionStanding } from './quiz-turns';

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

/** Returns a text such as "3 right, 1 wrong, 1 not tried". */
export function formatFirstAnswers(standings: readonly QuestionStanding[]): string {
  const count = (isCorrect: boolean | null) =>
    standings.filter(({ first }) => first.isCorrect === isCorrect).length;
  return Object.entries({ right: count(true), wrong: count(false), 'not tried': count(null) })
    .filter(([, amount]) => amount > 0)
    .map(([label, amount]) => `${amount} ${label}`)
    .join(', ');
}
