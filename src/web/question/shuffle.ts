/** Shuffles options for each learner. `app/boot/shuffle-seed.js` creates the seed. */

import { useSyncExternalStore } from 'react';

/** Hashes a key and a seed to 24 bits. */
function getRank(key: string, seed: string): number {
  let hash = 0;
  for (const character of `${key}/${seed}`) {
    hash ^= character.charCodeAt(0);
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
    hash ^= hash >>> 16;
  }
  return hash >>> 8;
}

/** Returns the items in an order that depends only on their keys and the seed. A null seed keeps the given order. */
export function shuffle<T>(items: readonly T[], getKey: (item: T) => string, seed: string | null): T[] {
  if (seed === null) return [...items];
  return [...items].sort((a, b) => getRank(getKey(a), seed) - getRank(getKey(b), seed));
}

const subscribe = () => () => {};
const getSeed = () => document.documentElement.dataset.shuffleSeed ?? null;

/** Returns the learner's seed, or null during prerendering and hydration. */
export const useShuffleSeed = (): string | null => useSyncExternalStore(subscribe, getSeed, () => null);
