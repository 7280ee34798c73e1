/** Quiz answers as stored in the learner's progress. `parse-progress.ts` validates them on load. */

import type { SavedRun } from '#/web/player';

export type { SavedRun };

export interface Attempt {
  /** The responses up to the first miss, or all of them if there was none. */
  readonly answer: { readonly kind: 'responses'; readonly responses: readonly string[] };
  readonly isCorrect: boolean;
  /** Number of hints shown before this attempt. */
  readonly hints: number;
}

/** The result of the first attempt. Hinted answers and later attempts count as practice. */
export type FirstAttemptResult = 'right' | 'hinted' | 'wrong';
