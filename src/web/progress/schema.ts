/** Schemas for the individual fields of stored progress. Loaded lazily with the parser. */

import * as z from 'zod/mini';
import { MAX_SOURCE_LENGTH } from '#/course/exercises/code-error';
import { MAX_MOVE_LENGTH, MAX_MOVES } from '#/course/puzzles/play-limits';
import { step } from '#/engine/scenario/schema/command';
import { type Attempt, confidences, retiredKinds } from './answer';
import { type Call, checklistAnswers, MAX_CALL_NAME_LENGTH, MAX_CUSTOM_ITEM_LENGTH } from './checklist';
import type { Draft, DraftVersion } from './exercise-progress';
import type { LessonProgress, PracticeAnswer, QuestionProgress, StoredRun } from './progress';

z.config({ jitless: true });

/** Unbounded here, because the length of the whole document is limited. */
export const stringSchema = z.string();
export const countSchema = z.int().check(z.minimum(0));
export const timestampSchema = z.number().check(z.minimum(0));
const stringList = z.array(stringSchema);
const scalar = z.union([stringSchema, z.number(), z.boolean()]);

/** `limits.ts` bounds the number of steps. */
const steps = z.array(step);
const knobs = z.optional(z.record(stringSchema, scalar));
const savedRun = z.strictObject({ steps, knobs });

const answer = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('predict'), option: stringSchema }),
  z.strictObject({ kind: z.literal('transfer'), options: stringList }),
  z.strictObject({ kind: z.literal('responses'), responses: stringList }),
  z.looseObject({ kind: z.enum(retiredKinds) }),
]);

const confidence = z.enum(confidences);

export const attemptSchema: z.ZodMiniType<Attempt> = z.strictObject({
  answer,
  isCorrect: z.boolean(),
  hints: countSchema,
  confidence: z.optional(confidence),
}) as never;

export const questionProgressSchema: z.ZodMiniType<QuestionProgress> = z.strictObject({
  responses: stringList,
  hints: countSchema,
  isFinished: z.boolean(),
});

export const practiceAnswerSchema: z.ZodMiniType<PracticeAnswer> = z.strictObject({
  answeredAtMs: timestampSchema,
  originalAtMs: z.optional(timestampSchema),
  mode: z.enum(['review', 'final-test', 'test']),
  questionId: z.optional(stringSchema),
  isCorrect: z.boolean(),
  hints: z.optional(countSchema),
  confidence: z.optional(confidence),
});

export const draftVersionSchema: z.ZodMiniType<DraftVersion> = z.strictObject({
  id: stringSchema,
  revision: countSchema,
});

export const draftSchema: z.ZodMiniType<Draft> = z.strictObject({
  id: stringSchema,
  revision: z._default(countSchema, 0),
  source: z.string().check(z.maxLength(MAX_SOURCE_LENGTH)),
  updatedAtMs: timestampSchema,
  hasPassed: z._default(z.boolean(), false),
});

export const storedRunSchema: z.ZodMiniType<StoredRun> = z.strictObject({
  steps,
  knobs,
  savedAtMs: timestampSchema,
}) as never;

export const movesSchema = z
  .array(z.string().check(z.maxLength(MAX_MOVE_LENGTH)))
  .check(z.maxLength(MAX_MOVES));
export const bestMovesSchema = z.nullable(movesSchema);

type Cell = LessonProgress['challenge']['cells'][string];
export const cellSchema: z.ZodMiniType<Cell> = z.strictObject({ run: savedRun, hints: countSchema }) as never;

export const callSchema: z.ZodMiniType<Call> = z.strictObject({
  name: z.string().check(z.maxLength(MAX_CALL_NAME_LENGTH)),
  answers: z.record(stringSchema, z.enum(checklistAnswers)),
});
export const customItemSchema = z.string().check(z.maxLength(MAX_CUSTOM_ITEM_LENGTH));

export const predictionSchema = z.nullable(
  z.strictObject({ option: stringSchema, confidence: z.optional(confidence) }),
);
export const booleanSchema = z.boolean();
export const routeNameSchema = z.nullable(stringSchema);
export const dateSchema = z.nullable(z.string().check(z.regex(/^\d{4}-\d\d-\d\d$/)));
