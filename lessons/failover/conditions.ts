/** What the puzzles, the timeline and the sandbox ask about a run. */

import { not, run } from '#/course/author';

export const isLost = run.counts('lost', { atLeast: 1 });
/** Stricter than `not(isLost)`, because a second failover can bring an order back. */
export const isSafe = run.satisfies('a new primary has every confirmed order');
export const hasFailedOver = run.counts('failovers', { atLeast: 1 });
export const isWaiting = run.counts('unanswered', { atLeast: 1 });
export const hasCrashed = (node: string) => run.has({ type: 'crashed', node });
export const isCrashUnnoticed = [run.hasFacts({ deadPrimary: 'A', confirmed: 5 }), not(hasFailedOver)];

export const lossOutcomes = [
  { when: [run.counts('lost', 1)], text: '1 saved order is gone', status: 'violated' },
  { when: [isLost], text: '{lost} saved orders are gone', status: 'violated' },
] as const;
