/** Quiz answers as stored in the learner's progress. `parse-progress.ts` validates them on load. */

import type { Cells } from '#/course/grading/fill-clocks';
import type { Settings } from '#/course/grading/tune';
import type { SavedRun } from '#/web/player';

export const confidences = ['guessing', 'fairly sure', 'certain'] as const;
export type Confidence = (typeof confidences)[number];

export type { SavedRun };

export const retiredKinds = ['stale-reads', 'predict-chart', 'fill-log'] as const;

export type Answer =
  | { readonly kind: 'predict'; readonly option: string }
  | { readonly kind: 'transfer'; readonly options: readonly string[] }
  | { readonly kind: 'order'; readonly events: readonly string[] }
  | { readonly kind: 'diagnose'; readonly variants: readonly string[] }
  /** `run` met the goal, or is null if the learner asked for the solution. */
  | { readonly kind: 'adversary'; readonly run: SavedRun | null }
  /** `model` is a consistency model's name, or `none`. */
  | { readonly kind: 'strongest-model'; readonly model: string }
  /**
   * `points` maps operation numbers to grid columns; omitted operations never took effect. `none` means that
   * no valid placement exists.
   */
  | {
      readonly kind: 'linearization-points';
      readonly points: Readonly<Record<string, number>>;
      readonly none: boolean;
    }
  /** The node ids on each side. */
  | { readonly kind: 'place-partition'; readonly sides: readonly (readonly string[])[] }
  /** `knobs` met the target, or is null if the learner asked for the solution. */
  | { readonly kind: 'tune'; readonly knobs: Settings | null }
  /** Clock values, keyed by event id. */
  | { readonly kind: 'fill-clocks'; readonly cells: Cells }
  /** An answer to a kind of question that no longer exists. It is kept, but applies to no question. */
  | { readonly kind: (typeof retiredKinds)[number] };

/** The maximum number of attempts stored per question. The store tells the learner about a later one. */
export const MAX_ATTEMPTS = 100;

export interface Attempt {
  readonly answer: Answer;
  readonly isCorrect: boolean;
  /** Number of hints shown before this attempt. */
  readonly hints: number;
  /** Omitted for question kinds that don't ask for it. */
  readonly confidence?: Confidence;
}

/** The result of the first attempt. Hinted answers and later attempts count as practice. */
export type FirstAttemptResult = 'right' | 'hinted' | 'wrong';

export function getFirstAttemptResult(attempts: readonly Attempt[]): FirstAttemptResult | null {
  const first = attempts[0];
  if (!first) return null;
  if (!first.isCorrect) return 'wrong';
  return first.hints > 0 ? 'hinted' : 'right';
}
