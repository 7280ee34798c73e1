/** Quiz answers as stored in the learner's progress. `parse-progress.ts` validates them on load. */

import type { SavedRun } from '#/web/player';

/** Only earlier releases asked for these. */
export const confidences = ['guessing', 'fairly sure', 'certain'] as const;
export type Confidence = (typeof confidences)[number];

export type { SavedRun };

/** Kinds of answer that earlier releases stored, and that can't be replayed. They keep their recorded result. */
export const retiredKinds = [
  'stale-reads',
  'predict-chart',
  'fill-log',
  'order',
  'diagnose',
  'adversary',
  'strongest-model',
  'linearization-points',
  'place-partition',
  'tune',
  'fill-clocks',
] as const;

/** All but `responses` come from earlier releases. */
export type Answer =
  /** The responses up to the first miss, or all of them if there was none. */
  | { readonly kind: 'responses'; readonly responses: readonly string[] }
  | { readonly kind: 'predict'; readonly option: string }
  | { readonly kind: 'transfer'; readonly options: readonly string[] }
  | { readonly kind: (typeof retiredKinds)[number]; readonly [field: string]: unknown };

/** Returns an answer as responses for `getQuestionState`, or null if it can't be replayed. */
export function getResponses(answer: Answer): readonly string[] | null {
  if (answer.kind === 'responses') return answer.responses;
  if (answer.kind === 'predict') return [answer.option];
  return answer.kind === 'transfer' && answer.options.length === 1 ? answer.options : null;
}

/** The maximum number of attempts stored per question. The store tells the learner about a later one. */
export const MAX_ATTEMPTS = 100;

export interface Attempt {
  readonly answer: Answer;
  readonly isCorrect: boolean;
  /** Number of hints shown before this attempt. */
  readonly hints: number;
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
