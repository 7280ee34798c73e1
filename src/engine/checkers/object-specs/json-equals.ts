/** Structural equality of JSON values, ignoring the order of object keys. */

import { canonicalJson, type Json } from '#/engine/sim';

export function jsonEquals(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  return canonicalJson(a) === canonicalJson(b);
}
