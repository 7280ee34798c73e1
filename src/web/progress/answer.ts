/** Quiz answers as stored in the learner's progress. `parse-progress.ts` validates them on load. */

import type { Scalar } from '#/engine/scenario/knobs';
import type { RunInput } from '#/engine/sim';

/** A run that the Lab of 1.x or 2.0 has saved. */
export interface SavedRun {
  readonly steps: readonly RunInput[];
  /** Knob overrides by id. Omitted if there are none. */
  readonly knobs?: Readonly<Record<string, Scalar>>;
}

export interface Attempt {
  /** The responses up to the first miss, or all of them if there was none. */
  readonly answer: { readonly kind: 'responses'; readonly responses: readonly string[] };
  readonly isCorrect: boolean;
  /** Number of hints shown before this attempt. */
  readonly hints: number;
}

/** The result of the first attempt. Hinted answers and later attempts count as practice. */
export type FirstAttemptResult = 'right' | 'hinted' | 'wrong';

type Responded = { readonly responses: readonly string[] };

/** Returns true if the responses of `longer` equal or continue those of `other`. */
export const extendsResponses = (longer: Responded, other: Responded): boolean =>
  other.responses.every((response, i) => response === longer.responses[i]);
