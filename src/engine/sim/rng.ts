/**
 * A counter-based random number generator. A draw is a pure function of seed, purpose, stream and count, so
 * an extra message does not change other draws, and two runs differ only in what was changed.
 */

import { hashCodeUnits } from './trace/digest';

/** What a draw is used for. These numbers affect every digest: append, never renumber. */
export const Purpose = {
  latency: 1,
  loss: 2,
  duplicate: 3,
  duplicateLatency: 4,
  reorder: 5,
  reorderLatency: 6,
  choose: 7,
  workload: 8,
} as const;

function mixBits(word: number): number {
  let h = word ^ (word >>> 16);
  h = Math.imul(h, 0x85ebca6b);
  h ^= h >>> 13;
  h = Math.imul(h, 0xc2b2ae35);
  return h ^ (h >>> 16);
}

/** Hashes the name of a node or link direction to a 32-bit stream id, which stays stable when nodes are added. */
export const hashStreamName = (name: string): number => mixBits(hashCodeUnits(name));

/** Returns a uniform integer from 0 to 2^32 − 1. */
export function draw(seed: number, purpose: number, stream: number, count: number): number {
  const h = mixBits(seed ^ Math.imul(purpose, 0x9e3779b1) ^ stream);
  return mixBits(h + Math.imul(count + 1, 0x27d4eb2f)) >>> 0;
}

/** Returns true with probability `p` (0 to 1). Monotonic: if true for `p`, it is true for any higher `p`. */
export const bernoulli = (random: number, p: number): boolean => random < p * 4294967296;

/** Maps a draw to an integer from 0 to n − 1. `n` must be at most 2^20. */
export const scaleToRange = (random: number, n: number): number => Math.floor((random * n) / 4294967296);
