/** The results of lesson verification. */

import type { ComputedPicture } from '#/course/pictures/computed-picture';
import type { Question } from '#/course/schema/quiz';

export type VerificationStatus = 'passed' | 'failed' | 'unknown';

export const itemKinds = [
  'placeholder',
  'schema',
  'page',
  'replay',
  'claim',
  'quiz',
  'puzzle',
  'picture',
] as const;
type ItemKind = (typeof itemKinds)[number];

/** A result together with the item that it applies to. */
export interface ItemResult {
  /** The lesson's slug. */
  readonly lesson: string;
  readonly kind: ItemKind;
  readonly id: string;
  /** `unknown` if a budget ran out first. */
  readonly verdict: VerificationStatus;
  /** The evidence, or what is wrong. */
  readonly detail: string;
  /** The computed picture, which the build puts on the page. */
  readonly picture?: ComputedPicture | undefined;
  /** The question of a `quiz` item, which the golden file pins. */
  readonly question?: Question | undefined;
}

/** The result of verifying one item of a lesson, such as a claim or a question. */
export interface VerificationResult {
  readonly verdict: VerificationStatus;
  readonly detail: string;
}

export const passed = (detail: string): VerificationResult => ({ verdict: 'passed', detail });
export const failed = (detail: string): VerificationResult => ({ verdict: 'failed', detail });
export const unknown = (detail: string): VerificationResult => ({ verdict: 'unknown', detail });

/** Fails with all `errors`, one per line, or passes with `detail` if there are none. */
export const failIfAny = (errors: readonly string[], detail: string): VerificationResult =>
  errors.length === 0 ? passed(detail) : failed(errors.join('\n'));

/** Runs `verify` and turns an exception into a failed result. */
export function failOnThrow(verify: () => VerificationResult): VerificationResult {
  try {
    return verify();
  } catch (error) {
    return failed(error instanceof Error ? error.message : String(error));
  }
}
