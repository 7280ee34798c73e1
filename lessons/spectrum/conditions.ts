/** What the puzzles, the timeline and the sandbox ask about a run. */

import { run } from '#/course/author';

export const FRIENDS = ['Ann', 'Bob', 'Cem'] as const;
export type Friend = (typeof FRIENDS)[number];

/** Each friend's read. Ann and Bob have written a suggestion before it. */
export const READS = {
  Ann: { type: 'completed', node: 'Ann', nth: 2 },
  Bob: { type: 'completed', node: 'Bob', nth: 2 },
  Cem: { type: 'completed', node: 'Cem', nth: 1 },
} as const;

export const FOODS = [
  { idea: 'Pizza?', food: 'pizza' },
  { idea: 'Sushi?', food: 'sushi' },
];

export const chooses = (plans: Record<string, string | null>) => run.hasFacts({ plans });
export const isReplyFirst = run.violates('causal');
