/** Type guards and conversions for JSON values. */

import type { Json } from '#/engine/sim';

export const isJsonObject = (value: Json | undefined): value is { readonly [name: string]: Json } =>
  value !== null && typeof value === 'object' && !Array.isArray(value);

/** Returns an empty array for anything that is not an array. */
export const toArray = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);
