import { second } from '#/author';
import type { Authored, Check } from '#/scenarios';

interface Bound {
  readonly atLeast?: number;
  readonly atMost?: number;
}

/** The database gets slow at 3 s, and its queue fills. */
export const before = { from: 0, to: 3 * second };
export const atFirst = { from: 3 * second, to: 6 * second };
export const afterwards = { from: 6 * second, to: 13 * second };

/** Calls that are answered while their user waits, per second. */
export const answered = (span: typeof before, bound: Bound): Authored<Check> => ({
  measure: 'goodput',
  ...span,
  ...bound,
});
