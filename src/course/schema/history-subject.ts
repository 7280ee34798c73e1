/** The schema of the histories that consistency questions and claims are about. */

import { objectNames } from '#/engine/checkers';
import { variant } from '#/engine/scenario/schema/scenario';
import { json, name, z } from '#/engine/scenario/schema/zod';

/** A hand-written operation. Its number is its position in the list, from 1. */
const historyOperation = z.strictObject({
  process: name,
  /** The operation name: `read`, `write`, `cas`, `enqueue`, … */
  type: name,
  key: z.optional(name),
  /** The argument or return value; see `HistoryOperation.value`. */
  value: z.optional(json),
  result: z.optional(json),
  /** Any consistent unit. Integers from 0 to about 100 display best. */
  start: z.number(),
  /** Null if the call never returned. */
  end: z.nullable(z.number()),
  /** Defaults to `ok`, or to `unknown` if `end` is null. */
  outcome: z.optional(z.enum(['ok', 'failed', 'unknown'])),
});

/**
 * A history, either hand-written or taken from a run of the lesson's scenario. It has at most twelve
 * operations, to stay readable and usable by keyboard.
 */
export const subject = z.union([
  z.strictObject({ run: variant }),
  z.strictObject({
    object: z.enum(objectNames),
    /** The object's initial value, or null. */
    initial: json,
    operations: z.array(historyOperation).check(z.minLength(2), z.maxLength(12)),
  }),
]);
export type Subject = z.infer<typeof subject>;
