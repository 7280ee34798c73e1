/** Counts answers with their coverage, in the same words for a quiz, a sitting and a topic. */

import type { FirstAttemptResult } from './answer';

export type Score = Readonly<Record<FirstAttemptResult | 'untried', number>>;

/** @param results Null for a question that was skipped, or never asked. */
export function countResults(results: readonly (FirstAttemptResult | null)[]): Score {
  const score = { right: 0, hinted: 0, wrong: 0, untried: 0 };
  for (const result of results) score[result ?? 'untried'] += 1;
  return score;
}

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
