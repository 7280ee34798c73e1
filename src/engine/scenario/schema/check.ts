/** The schema of checks: assertions about a finished run, from which claims and goals are built. */

import { measureNames } from '#/engine/metrics/measures';
import { node, pattern } from './command';
import { json, micros, name, z } from './zod';

/** Values of the facts that a spec measures, by name: `{ response: 'timeout', charges: 1 }`. */
const facts = z.record(name, json);

/**
 * A load measure over an interval, for the users or one node. Bounds are in the measure's unit:
 * milliseconds, per second, or a share from 0 to 1.
 */
export const measureCheck = z.strictObject({
  measure: z.enum(measureNames),
  node: z.optional(node),
  from: micros,
  to: micros,
  atLeast: z.optional(z.number()),
  atMost: z.optional(z.number()),
});

export const check = z.union([
  /** The facts that the scenario's spec measures have these values. Null stands for a fact without a value. */
  z.strictObject({ facts }),
  /** The run's final status. */
  z.strictObject({
    status: z.enum(['ok', 'degraded', 'violated', 'untested']),
    /** With `violated`: the kind of harm. */
    harm: z.optional(z.enum(['wrong', 'lost', 'stuck'])),
  }),
  /** A number that the scenario's spec measures, such as the writes that were lost. */
  z.strictObject({
    number: name,
    is: z.optional(z.number()),
    atLeast: z.optional(z.number()),
    atMost: z.optional(z.number()),
  }),
  /** The number of entries that match a pattern. */
  z.strictObject({
    count: pattern,
    is: z.optional(z.int()),
    atLeast: z.optional(z.int()),
    atMost: z.optional(z.int()),
  }),
  /** Both events occur, in this order. */
  z.strictObject({ earlier: pattern, later: pattern }),
  /** The final length of a node's durable list. */
  z.strictObject({ node: name, list: name, length: z.int() }),
  /** The return value or outcome of a call, by its id in the workload. */
  z.strictObject({
    operation: name,
    returned: z.optional(json),
    outcome: z.optional(z.enum(['ok', 'failed', 'unknown', 'open'])),
  }),
  /** Whether a property of the scenario's spec holds. */
  z.strictObject({ property: name, holds: z.boolean() }),
  measureCheck,
]);
export type Check = z.infer<typeof check>;
