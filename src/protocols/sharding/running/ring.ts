/** The playground's hash ring. Its arcs are equal, so that only a hot key can make the load uneven. */

import { findRingOwner, hashKey } from '../placement';

/** Each shard's point, in clockwise order. Each owns four of the twelve quiet videos. */
export const RING = [1, 2, 0].map((shard, index) => ({ shard, at: 0.33 + index / 3 }));

/** Returns the index of a key's shard. */
export const placeOnRing = (key: number): number => findRingOwner(RING, hashKey(key)).shard;
