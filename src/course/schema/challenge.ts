/** The schema of a lesson's challenge, which learners solve by producing runs that meet a target. */

import { variant } from '#/scenario/schema/scenario';
import { micros, name, scalar, shortText, z } from '#/scenario/schema/zod';
import { check } from './claim';

export const challenge = z.strictObject({
  id: name,
  title: shortText,
  goal: shortText,
  hints: z.array(shortText).check(z.length(3)),
  /**
   * The variant that the learner starts in. Defaults to the scenario itself. `solution` and `nearMisses` don't
   * inherit from it.
   */
  start: z.optional(variant),
  /** The virtual time at which the figure starts. Defaults to the scenario's `opening`. */
  opening: z.optional(z.strictObject({ atUs: micros })),
  target: z.union([
    /** One run in which all checks hold. `labels` describes each check, in order: "a write is lost". */
    z.strictObject({ checks: z.array(check), labels: z.optional(z.array(shortText)) }),
    /** A table of outcomes. The learner's runs must together reach every reachable cell. */
    z.strictObject({
      outcomes: z.literal('all reachable'),
      rows: z.array(name),
      columns: z.array(name),
      /**
       * If set, each row stands for one of the `values` of `param`, and each column for one of the
       * `properties`. A run fills the cell of every property that it violates. Otherwise a run fills the cell
       * whose name, "row, column", equals the outcome that the scenario's observer reports.
       */
      axes: z.optional(z.strictObject({ param: name, values: z.array(scalar), properties: z.array(name) })),
      /** Unreachable cells, each with an explanation. */
      impossible: z.record(name, shortText),
    }),
  ]),
  /** Variants that meet the target. */
  solution: z.array(variant).check(z.minLength(1)),
  /** Plausible attempts that must not meet the target, each with an explanation. */
  nearMisses: z.array(z.strictObject({ variant, because: shortText })).check(z.minLength(1)),
});
export type Challenge = z.infer<typeof challenge>;
