import type { Variant } from '#/course/author';

export { default } from '#/protocols/service/scenarios/bulkheads';

// The default: reviews become 40 times slower at 3 s.
export const sharedPool: Variant = {};
export const separatePools: Variant = { knobs: { pools: 'split' } };
export const withSlowdown = (factor: number): Variant => ({ knobs: { slower: factor } });
export const withWorkers = (workers: number): Variant => ({ knobs: { workers } });

/** Separate pools, with `forReviews` of the `workers` reserved for reviews. */
export const withSplitPools = (workers: number, forReviews: number): Variant => ({
  knobs: { pools: 'split', workers, 'for-reviews': forReviews },
});

const noSlowdown = { slower: 1 };
export const withSplitPoolsNoSlowdown = (workers: number, forReviews: number): Variant => ({
  knobs: { ...withSplitPools(workers, forReviews).knobs, ...noSlowdown },
});

export const mildSlowdownSeparatePools: Variant = { knobs: { pools: 'split', slower: 4 } };
export const largerPoolSlowerReviews: Variant = { knobs: { workers: 12, slower: 10 } };
