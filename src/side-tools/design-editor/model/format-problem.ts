/** The lines of a problem's row, which the page, the command line and the Markdown share. */

import { formatProperty } from '#/engine/designs/format-design';
import type { Problem, Story } from '#/engine/designs/verdict/problems';

const formatFacts = (facts: readonly string[]): string => (facts.length > 0 ? `${facts.join('; ')}.` : '');

/** Says what the users saw, and what is left. */
export const formatEnding = ({ seen, left }: Story): string =>
  [seen, left.length > 0 && `Now ${formatFacts(left)}`].filter(Boolean).join(' ') ||
  'Nothing is left behind.';

/** Names one of a problem's `otherStories`. Its own story has the first cause. */
export const formatCauseLabel = (index: number): string => `Cause ${index + 2}`;

/** Lists the lines below a problem's title. */
export function listDetails(problem: Problem): [label: string, text: string][] {
  const { brokenPromises, reason, expected } = problem;
  const lines: [string, string][] = [
    [brokenPromises.length > 1 ? 'Promises' : 'Promise', brokenPromises.map(formatProperty).join(' ')],
    ['When', reason],
    ['Result', formatEnding(problem)],
    ['Good day', formatFacts(expected)],
  ];
  return lines.filter(([, text]) => text !== '');
}
