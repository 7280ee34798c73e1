/**
 * A running 32-bit FNV-1a hash of a run, used to check that two machines computed the same run. It is never
 * used as a key: the model checker compares full states.
 */

import type { Json } from '../values';

/** The FNV-1a offset basis. */
export const DIGEST_START = 0x811c9dc5 | 0;

const FNV_PRIME = 16777619;

/** Mixes a 32-bit integer into a digest. */
export const hashInt = (digest: number, word: number): number => Math.imul(digest ^ word, FNV_PRIME);

/** Returns the FNV-1a hash of a text's UTF-16 code units, as a signed 32-bit integer, continuing from `digest`. */
export function hashCodeUnits(text: string, digest = DIGEST_START): number {
  let hash = digest;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), FNV_PRIME);
  return hash;
}

/** Mixes in the length first, so that two strings in a row can't be split in another place. */
export const hashString = (digest: number, text: string): number =>
  hashCodeUnits(text, hashInt(digest, text.length));

const float = new Float64Array(1);
const floatWords = new Uint32Array(float.buffer);

export function hashNumber(digest: number, value: number): number {
  if ((value | 0) === value) return hashInt(digest, value);
  float[0] = value;
  return hashInt(hashInt(digest, floatWords[0] as number), floatWords[1] as number);
}

/** Formats a digest as eight hexadecimal digits. */
export const formatDigest = (digest: number): string => (digest >>> 0).toString(16).padStart(8, '0');

/**
 * A lookup table that hashes one recurring string, such as a key, message kind or timer name, in constant
 * time.
 *
 * One hash step is d' = (d xor c) · p. For c < 256 the xor changes only the low byte of d, and the low byte
 * of d' depends only on that byte and c. So after n steps the hash is d · pⁿ plus a term that depends only on
 * the string and the initial low byte.
 */
class StringHashTable {
  /** pⁿ, with one step for the length and one per character. */
  readonly power: number;
  /** The additive term by initial low byte; 0 if not computed yet. */
  readonly terms = new Int32Array(256);
  /**
   * The tables of the last two strings that were hashed right after this one. Keys tend to recur in the same
   * order, so this avoids a map lookup.
   */
  next: StringHashTable | null = null;
  olderNext: StringHashTable | null = null;

  constructor(readonly text: string) {
    let power = 1;
    for (let i = 0; i <= text.length; i++) power = Math.imul(power, FNV_PRIME);
    this.power = power;
  }
}

/** Enough for a protocol's fixed names. Strings generated during a run are not worth a table. */
const MAX_TABLES = 500;
const MAX_CACHED_LENGTH = 40;

const tables = new Map<string, StringHashTable>();
let lastTable = new StringHashTable('');

function getTable(text: string): StringHashTable | null {
  const cached = tables.get(text);
  if (cached !== undefined) return cached;
  if (tables.size >= MAX_TABLES || text.length > MAX_CACHED_LENGTH) return null;
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 255) return null;
  const table = new StringHashTable(text);
  tables.set(text, table);
  return table;
}

function getSuccessorTable(previous: StringHashTable, text: string): StringHashTable | null {
  const { next, olderNext } = previous;
  if (next !== null && next.text === text) return next;
  if (olderNext !== null && olderNext.text === text) return olderNext;
  const table = getTable(text);
  if (table === null) return null;
  previous.olderNext = next;
  previous.next = table;
  return table;
}

/** Returns the same result as `hashString`, but faster for recurring strings. */
export function hashCachedString(digest: number, text: string): number {
  const table = getSuccessorTable(lastTable, text);
  if (table === null) return hashString(digest, text);
  lastTable = table;
  const scaled = Math.imul(digest, table.power);
  const lowByte = digest & 255;
  const term = table.terms[lowByte] as number;
  if (term !== 0) return (scaled + term) | 0;
  const hash = hashString(digest, text);
  table.terms[lowByte] = hash - scaled;
  return hash;
}

/** Hashes a JSON value structurally. Key order is significant. */
export function hashValue(digest: number, value: Json | undefined): number {
  if (typeof value === 'number') return hashNumber(hashInt(digest, 1), value);
  if (typeof value === 'string') return hashString(hashInt(digest, 2), value);
  if (value === null || value === undefined) return hashInt(digest, 3);
  if (typeof value === 'boolean') return hashInt(digest, value ? 4 : 5);
  if (Array.isArray(value)) {
    let hash = hashInt(digest, 6 + (value.length << 3));
    for (let i = 0; i < value.length; i++) hash = hashValue(hash, value[i] as Json);
    return hash;
  }
  let hash = hashInt(digest, 7);
  const fields = value as { readonly [key: string]: Json };
  // Plain data inherits no keys, and `for…in` avoids allocating the array of `Object.keys`.
  for (const key in fields) hash = hashValue(hashCachedString(hash, key), fields[key]);
  return hashInt(hash, 8);
}

/** Equivalent to `hashValue` for a recurring string. */
export const hashName = (digest: number, name: string): number => hashCachedString(hashInt(digest, 2), name);

/** Hashes an entry's field values in order. The keys are implied by the entry type, which is hashed first. */
export function hashFields(digest: number, fields: { readonly [key: string]: Json }): number {
  let hash = digest;
  for (const key in fields) hash = hashValue(hash, fields[key]);
  return hash;
}
