/** The schema of a lesson's challenge, which learners solve by producing runs that meet a target. */

import { facts } from '#/engine/scenario/schema/check';
import { variant } from '#/engine/scenario/schema/scenario';
import { micros, name, shortText, z } from '#/engine/scenario/schema/zod';
import { check } from './claim';

const fault = z.enum(['crash', 'partition', 'delay', 'drop', 'duplicate']);
export type ChallengeFault = z.infer<typeof fault>;

const condition = z.strictObject({
  /** A clause with units: "Sam sees the pizza less than 10 s late". */
  label: shortText,
  check,
  /**
   * Reports the value that a number, count or measure check found: "Sam baked {n} pizza{s}." `{s}` is empty if
   * the value is 1.
   */
  measured: z.optional(shortText),
});
export type Condition = z.infer<typeof condition>;

/**
 * No shortcut may solve a challenge: one slider at either extreme, one switch or option, all switches on, the
 * story's settings or the intro's steps.
 */
export const challenge = z.strictObject({
  id: name,
  title: shortText,
  goal: shortText,
  /** Why a solution works. Shown once the challenge is solved. */
  explanation: shortText,
  /** What the learner may use. A run that uses anything else, or loses a disk, doesn't count. */
  allowed: z.strictObject({
    /** Ids of the knobs on the card. */
    knobs: z.optional(z.array(name).check(z.minLength(1))),
    /** Ids of the actions on the card. */
    actions: z.optional(z.array(name).check(z.minLength(1))),
    /** The tools of the figure's fault toolbar. */
    faults: z.optional(z.array(fault).check(z.minLength(1))),
    /** How often these tools may be used in one run. Repairs don't count. */
    maxFaults: z.optional(z.int().check(z.minimum(1))),
  }),
  hints: z.array(shortText).check(z.length(3)),
  /**
   * The variant that the learner starts in. Defaults to the scenario itself. `solution` and `nearMisses` don't
   * inherit from it.
   */
  start: z.optional(variant),
  /** The virtual time at which the figure starts. Defaults to the scenario's `opening`. */
  opening: z.optional(z.strictObject({ atUs: micros })),
  target: z.union([
    /** One run that meets all conditions. */
    z.strictObject({ conditions: z.array(condition).check(z.minLength(1)) }),
    /**
     * A table of outcomes. The learner's runs must together reach every reachable cell. A run fills the cell
     * whose row and column both match its facts. A cell is named "row, column".
     */
    z.strictObject({
      outcomes: z.literal('all reachable'),
      /** The facts of each row, by its label. Every row gives values to the same facts, as does every column. */
      rows: z.record(name, facts),
      columns: z.record(name, facts),
      /** Unreachable cells, each with an explanation. */
      impossible: z.record(name, shortText),
    }),
  ]),
  /** Variants that meet the target, and differ from `start` only in what is `allowed`. */
  solution: z.array(variant).check(z.minLength(1)),
  /** Plausible attempts that must not meet the target, each with an explanation. */
  nearMisses: z.array(z.strictObject({ variant, because: shortText })).check(z.minLength(1)),
});
export type Challenge = z.infer<typeof challenge>;
