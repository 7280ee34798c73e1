/**
 * Zod Mini and shared primitive schemas. `jitless` stops Zod from probing `new Function`, which the CSP
 * forbids.
 */

import * as z from 'zod/mini';
import { MAX_MICROS } from './limits';

z.config({ jitless: true });

export { z };

const MAX_OPERAND_LENGTH = 400;

/** A short display text. */
export const shortText = z.string().check(z.minLength(1), z.maxLength(400));
/** An identifier. */
export const name = z.string().check(z.minLength(1), z.maxLength(80));
/** Whole microseconds of virtual time, up to two hours. */
export const micros = z.int().check(z.minimum(0), z.maximum(MAX_MICROS));
export const probability = z.number().check(z.minimum(0), z.maximum(1));
export const seed = z.int().check(z.minimum(0), z.maximum(4_294_967_295));
export const scalar = z.union([z.number(), z.string().check(z.maxLength(200)), z.boolean()]);
export const json: z.ZodMiniType<Json> = z.json() as never;
/** An operation's argument. Its size is limited because it is copied, compared and drawn many times. */
export const operand: z.ZodMiniType<Json> = z
  .json()
  .check(
    z.refine(
      (value) => JSON.stringify(value).length <= MAX_OPERAND_LENGTH,
      `must have at most ${MAX_OPERAND_LENGTH} characters`,
    ),
  ) as never;
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
