/** The claims of a lesson: what the lab asserts of its own runs, made of checks. */

import { check } from '#/scenario/schema/check';
import { changedBounds, variant } from '#/scenario/schema/scenario';
import { name, scalar, words, z } from '#/scenario/schema/zod';
import { grid } from './grid';
import { modelName, subject } from './history';
import { frequency, survives, sweep, threshold } from './many-runs';

export { type Check, check } from '#/scenario/schema/check';

export const claim = z.union([
  /** In this world, this is what happens. `stage`: one of the lesson's, where it is not of its own scenario. */
  z.strictObject({
    id: name,
    text: words,
    kind: z.literal('run'),
    stage: z.optional(name),
    variant,
    checks: z.array(check),
  }),
  /**
   * The schedules within the scenario's bounds end in exactly these outcomes. For each outcome you name a world that
   * ends in it.
   */
  z.strictObject({
    id: name,
    text: words,
    kind: z.literal('reachable'),
    outcomes: z.record(name, variant),
    /** Where they differ from the scenario's. */
    bounds: z.optional(changedBounds),
  }),
  /**
   * In every schedule, this property holds at the end. With `holds: false`: there is a schedule in which it doesn't.
   */
  z.strictObject({
    id: name,
    text: words,
    kind: z.literal('always'),
    property: name,
    holds: z.boolean(),
    params: z.optional(z.record(name, scalar)),
    bounds: z.optional(changedBounds),
  }),
  /**
   * Several worlds side by side, and which properties hold in every schedule of each. Use it to claim that none of
   * these worlds has all the properties.
   */
  z.strictObject({
    id: name,
    text: words,
    kind: z.literal('matrix'),
    properties: z.array(name).check(z.minLength(2), z.maxLength(4)),
    rows: z
      .array(
        z.strictObject({
          label: words,
          variant,
          /** For each property, in their order: true, it holds at every end; false, it fails at some. */
          holds: z.array(z.boolean()),
        }),
      )
      .check(z.minLength(2), z.maxLength(12)),
    /** The labels of the rows that have all of the properties; empty for none. */
    haveAll: z.array(words),
    /** Where they differ from the scenario's, for every row. */
    bounds: z.optional(changedBounds),
  }),
  /**
   * What the judges say of a history. If it violates a model, they name the operations to blame. The prover takes
   * away each of them, and checks that the violation is gone.
   */
  z.strictObject({
    id: name,
    text: words,
    kind: z.literal('judged'),
    subject,
    verdicts: z.partialRecord(modelName, z.enum(['ok', 'violated', 'not-applicable'])),
  }),
  /** Two worlds in which one node lives through exactly the same, and which differ all the same. */
  z.strictObject({
    id: name,
    text: words,
    kind: z.literal('indistinguishable'),
    node: name,
    left: variant,
    right: variant,
    /** Holds at the end of the left world and not of the right one. */
    differ: check,
  }),
  sweep,
  threshold,
  frequency,
  survives,
  grid,
]);
export type Claim = z.infer<typeof claim>;
export const claims = z.array(claim);
