/** Which way messages go, and how long they take. */

import type { LinkRules } from '#/sim';

export interface Link {
  readonly from: string;
  readonly to: string;
}

/** There and back, between one node and each of the others. */
export const ways = (one: string, ...others: readonly string[]): Link[] =>
  others.flatMap((other) => [
    { from: one, to: other },
    { from: other, to: one },
  ]);

/** A link on which every message takes equally long. */
export const steady = (us: number) => ({ latency: { profile: 'constant', us } }) as const;

/** A link of a scenario: `link('ann', 'A', steady(10 * ms))`. Its rules hold both ways. */
export function link(
  one: string,
  other: string,
  rules?: Partial<LinkRules>,
): { between: [string, string]; rules?: Partial<LinkRules> } {
  return rules === undefined ? { between: [one, other] } : { between: [one, other], rules };
}
