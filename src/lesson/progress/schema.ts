/**
 * The smallest pieces of progress as untrusted data: what comes from a store or a file is checked here, each for
 * itself, so that a bad one spoils nothing beside it. Loaded only when there is any.
 */

import * as z from 'zod/mini';
import { step } from '#/scenario/schema/command';
import { answers, type Call, LONGEST_LINE, LONGEST_NAME } from '../checklist/checklist-state';
import { type Attempt, confidences } from '../questions/answer';
import type { LessonProgress, OwnRun } from './progress';

z.config({ jitless: true });

/** A name, or what somebody chose by it. How much there is in all is bounded by the length of the text. */
const word = z.string();
const count = z.int().check(z.minimum(0));
const words = z.array(word);
const scalar = z.union([word, z.number(), z.boolean()]);

/** `limits.ts` says how many are kept. */
const steps = z.array(step);
const knobs = z.optional(z.record(word, scalar));
const keptRun = z.strictObject({ steps, knobs });

const answer = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('predict'), option: word }),
  z.strictObject({ kind: z.literal('order'), events: words }),
  z.strictObject({ kind: z.literal('diagnose'), worlds: words, unknowable: z.boolean() }),
  z.strictObject({ kind: z.literal('adversary'), run: z.nullable(keptRun) }),
  z.strictObject({ kind: z.literal('stale-reads'), reads: z.array(count), none: z.boolean() }),
  z.strictObject({ kind: z.literal('strongest-model'), model: word }),
  z.strictObject({ kind: z.literal('predict-chart'), chart: word }),
  z.strictObject({
    kind: z.literal('linearization-points'),
    points: z.record(z.string().check(z.regex(/^[1-9]\d*$/)), count),
    none: z.boolean(),
  }),
  z.strictObject({ kind: z.literal('place-partition'), sides: z.array(words) }),
  z.strictObject({ kind: z.literal('fill-clocks'), cells: z.record(word, z.array(z.nullable(count))) }),
  z.strictObject({ kind: z.literal('fill-log'), cells: z.record(word, z.array(z.nullable(count))) }),
  z.strictObject({ kind: z.literal('steps'), blanks: z.record(word, word) }),
  z.strictObject({ kind: z.literal('tune'), knobs: z.nullable(z.record(word, scalar)) }),
]);

const sure = z.enum(confidences);

export const attempt: z.ZodMiniType<Attempt> = z.strictObject({
  answer,
  right: z.boolean(),
  hints: count,
  confidence: z.optional(sure),
}) as never;

export const ownRun: z.ZodMiniType<OwnRun> = z.strictObject({
  steps,
  knobs,
  made: z.number().check(z.minimum(0)),
}) as never;

type Cell = LessonProgress['puzzle']['cells'][string];
export const cell: z.ZodMiniType<Cell> = z.strictObject({ run: keptRun, hints: count }) as never;

export const call: z.ZodMiniType<Call> = z.strictObject({
  name: z.string().check(z.maxLength(LONGEST_NAME)),
  answers: z.record(word, z.enum(answers)),
});
export const line = z.string().check(z.maxLength(LONGEST_LINE));

export const bet = z.nullable(z.strictObject({ option: word, confidence: sure }));
export const flag = z.boolean();
export const name = z.nullable(word);
export const day = z.nullable(z.string().check(z.regex(/^\d{4}-\d\d-\d\d$/)));
export const moment = z.number().check(z.minimum(0));
export const whole = count;
export const text = word;
