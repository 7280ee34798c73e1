/** The results of lesson verification. */

export type VerdictStatus = 'held' | 'failed' | 'unknown';

export const verdictKinds = [
  'placeholder',
  'schema',
  'page',
  'replay',
  'claim',
  'quiz',
  'challenge',
  'prediction',
  'story',
] as const;
type VerdictKind = (typeof verdictKinds)[number];

export interface Verdict {
  /** The lesson's slug. */
  readonly lesson: string;
  readonly kind: VerdictKind;
  readonly id: string;
  /** `unknown` if a budget ran out first. */
  readonly verdict: VerdictStatus;
  /** The evidence, or what is wrong. */
  readonly detail: string;
}

/** A verdict without the item that it applies to. */
export interface Finding {
  readonly verdict: VerdictStatus;
  readonly detail: string;
}

export const held = (detail: string): Finding => ({ verdict: 'held', detail });
export const failed = (detail: string): Finding => ({ verdict: 'failed', detail });
export const unknown = (detail: string): Finding => ({ verdict: 'unknown', detail });

/** Fails with all `errors` joined, or holds with `detail` if there are none. */
export const failIfAny = (errors: readonly string[], detail: string): Finding =>
  errors.length === 0 ? held(detail) : failed(errors.join(' '));

/** Runs `verify` and turns an exception into a failed finding. */
export function failOnThrow(verify: () => Finding): Finding {
  try {
    return verify();
  } catch (error) {
    return failed(error instanceof Error ? error.message : String(error));
  }
}
