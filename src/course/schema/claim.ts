/** The schemas of claims: statements in a lesson that verification checks by simulation. */

import { check } from '#/engine/scenario/schema/check';
import { boundsOverrides, variant } from '#/engine/scenario/schema/scenario';
import { name, scalar, shortText, z } from '#/engine/scenario/schema/zod';

const claimFields = { id: name, text: shortText };

/**
 * The checks hold for every combination of these knob values, and for every seed. Values in between are not
 * checked.
 */
const sweep = z.strictObject({
  ...claimFields,
  kind: z.literal('sweep'),
  variant: z.optional(variant),
  /** The values to try, by knob id. */
  knobs: z.record(name, z.array(scalar).check(z.minLength(1), z.maxLength(200))),
  /** Runs seeds 1 to this number. Defaults to the scenario's seed only. */
  seeds: z.optional(z.int().check(z.minimum(2), z.maximum(1000))),
  checks: z.array(check).check(z.minLength(1)),
});

/** No random fault schedule violates these properties. That is evidence, not a proof. */
const survives = z.strictObject({
  ...claimFields,
  kind: z.literal('survives'),
  variant: z.optional(variant),
  properties: z.array(name).check(z.minLength(1), z.maxLength(8)),
  schedules: z.int().check(z.minimum(20), z.maximum(5000)),
  /** The seed of the fault schedules. */
  seed: z.int().check(z.minimum(1)),
});

export { type Check, check } from '#/engine/scenario/schema/check';

export const claim = z.union([
  /**
   * The checks hold at the end of this variant's run. `extraScenario` selects one of the lesson's extra
   * scenarios.
   */
  z.strictObject({
    id: name,
    text: shortText,
    kind: z.literal('run'),
    extraScenario: z.optional(name),
    variant,
    checks: z.array(check),
  }),
  /** The property holds in every schedule. With `holds: false`, some schedule violates it. */
  z.strictObject({
    id: name,
    text: shortText,
    kind: z.literal('always'),
    /** A property of the spec, or an invariant of the protocol. */
    property: name,
    /** Another spec of the protocol, for a property that the scenario's own lacks. */
    spec: z.optional(name),
    holds: z.boolean(),
    params: z.optional(z.record(name, scalar)),
    bounds: z.optional(boundsOverrides),
  }),
  sweep,
  survives,
]);
export type Claim = z.infer<typeof claim>;
export const claims = z.array(claim);
