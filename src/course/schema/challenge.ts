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
   * The variant that the learner starts in. Defaults to the scenario itself. Solutions and decoys don't
   * inherit from it.
   */
  start: z.optional(variant),
  /** Overrides the scenario's opening position. */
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
       * Makes each row a parameter value and each column a property. A run then fills the cell of every
       * property that it violates. By default, a run fills the cell that the scenario's observer names.
       */
      by: z.optional(z.strictObject({ param: name, values: z.array(scalar), properties: z.array(name) })),
      /** Unreachable cells, each with an explanation. */
      impossible: z.record(name, shortText),
    }),
  ]),
  /** Variants that meet the target. */
  solution: z.array(variant).check(z.minLength(1)),
  /** Near misses, which must not meet it. */
  decoys: z.array(z.strictObject({ variant, why: shortText })).check(z.minLength(1)),
});
export type Challenge = z.infer<typeof challenge>;
