/**
 * Patterns over trace entries. Scripts and lessons use them to refer to an event in a run, such as the second
 * delivery of a `ping`.
 */

import { canonicalJson, type Json } from '../values';
import type { Entry, EntryType, Outcome } from './entry';

/** Matches entries that have all the given fields. `nth` selects among the matches, from 1 (the default). */
export interface Pattern {
  readonly type: EntryType;
  readonly node?: string;
  readonly from?: string;
  readonly to?: string;
  readonly kind?: string;
  readonly copy?: number;
  /** The message's sequence number for its kind and link, from 1. */
  readonly message?: number;
  readonly name?: string;
  readonly key?: string;
  /** An operation id, or the id of its call in the workload. */
  readonly op?: string;
  /** A value contained at any depth in the message body, the persisted value, or the value that a client observed. */
  readonly contains?: Json;
  /** For writes: whether the value was appended to a list rather than replacing it. */
  readonly append?: boolean;
  readonly outcome?: Outcome;
  readonly observation?: 'value' | 'error' | 'timeout' | 'crash';
  readonly reason?: string;
  readonly verb?: string;
  readonly nth?: number;
}

const FIELDS = ['node', 'from', 'to', 'kind', 'copy', 'name', 'key', 'outcome', 'reason', 'append'] as const;

/** Returns whether a value equals or contains the value whose canonical JSON is `target`. */
export function containsValue(value: Json | undefined, target: string): boolean {
  if (value === undefined) return false;
  if (canonicalJson(value) === target) return true;
  return (
    value !== null && typeof value === 'object' && Object.values(value).some((v) => containsValue(v, target))
  );
}

function getPayload(entry: Entry): Json | undefined {
  if ('body' in entry) return entry.body;
  if ('value' in entry) return entry.value;
  if ('observation' in entry) return entry.observation.value;
  return undefined;
}

/** Returns whether an entry matches, ignoring `nth`. */
export function matchesPattern(pattern: Pattern, entry: Entry): boolean {
  if (entry.type !== pattern.type) return false;
  for (const field of FIELDS) {
    const expected = pattern[field];
    if (expected !== undefined && (entry as Partial<Record<typeof field, unknown>>)[field] !== expected)
      return false;
  }
  if (pattern.op !== undefined && !('op' in entry && (entry.call === pattern.op || entry.op === pattern.op)))
    return false;
  if (pattern.message !== undefined && (!('nth' in entry) || entry.nth !== pattern.message)) return false;
  if (pattern.verb !== undefined && (entry.type !== 'command' || entry.command.verb !== pattern.verb))
    return false;
  if (pattern.contains !== undefined && !containsValue(getPayload(entry), canonicalJson(pattern.contains)))
    return false;
  if (pattern.observation === undefined) return true;
  return (
    (entry.type === 'completed' || entry.type === 'late') && entry.observation.as === pattern.observation
  );
}

/** Returns the `nth` match in `trace[0..end)`, or null. */
export function findMatch(pattern: Pattern, trace: readonly Entry[], end = trace.length): Entry | null {
  let remaining = pattern.nth ?? 1;
  for (let i = 0; i < end; i++) {
    const entry = trace[i] as Entry;
    if (matchesPattern(pattern, entry) && --remaining === 0) return entry;
  }
  return null;
}

/** Counts the matches in `trace[0..end)`, ignoring `nth`. */
export function countMatches(pattern: Pattern, trace: readonly Entry[], end = trace.length): number {
  let count = 0;
  for (let i = 0; i < end; i++) if (matchesPattern(pattern, trace[i] as Entry)) count++;
  return count;
}
