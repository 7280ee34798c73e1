/** A challenge: make something happen. The learner's runs decide when it is met, never a button. */

import { variant } from '#/scenario/schema/scenario';
import { micros, name, scalar, words, z } from '#/scenario/schema/zod';
import { check } from './claim';

export const challenge = z.strictObject({
  id: name,
  title: words,
  goal: words,
  hints: z.array(words).check(z.length(3)),
  /** The world the learner begins in; the scenario's own where left out. Solutions and decoys are whole worlds of their own. */
  start: z.optional(variant),
  /** Where the figure stands at first, where that is not the scenario's opening. */
  opening: z.optional(z.strictObject({ atUs: micros })),
  target: z.union([
    /** One run at the end of which all of these hold. `says`: each as a clause, in the same order: "a write is lost". */
    z.strictObject({ checks: z.array(check), says: z.optional(z.array(words)) }),
    /** Runs that together reach every outcome the exploration finds, laid out as a table. */
    z.strictObject({
      outcomes: z.literal('all reachable'),
      rows: z.array(name),
      columns: z.array(name),
      /**
       * Where each row is a value of a parameter, and each column a promise that runs break: those values, and the properties
       * of the protocol. A run fills the cell of every promise that it breaks. Absent: it fills the one its observer names.
       */
      by: z.optional(z.strictObject({ param: name, values: z.array(scalar), breaks: z.array(name) })),
      /** Cells of the table no schedule reaches, each with the reason. */
      impossible: z.record(name, words),
    }),
  ]),
  /** Worlds whose ends meet the target. */
  solution: z.array(variant).check(z.minLength(1)),
  /** Worlds that come near and do not. */
  decoys: z.array(z.strictObject({ variant, why: words })).check(z.minLength(1)),
});
export type Challenge = z.infer<typeof challenge>;
