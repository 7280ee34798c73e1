import { ms, type Variant } from '#/course/author';

export { default } from '#/protocols/service/scenarios/bulkheads';

// The default: reviews become 40 times slower at 3 s.
export const sharedPool: Variant = {};
export const separatePools: Variant = { knobs: { pools: 'split' } };
export const withSlowdown = (factor: number): Variant => ({ knobs: { slower: factor } });

/** Separate pools, on a day when every review takes 150 ms. */
export const withPhotos = (forOrders: number, forReviews: number): Variant => ({
  knobs: { pools: 'split', workers: forOrders + forReviews, 'for-reviews': forReviews, slower: 3 },
  params: { heavyFactor: 3 },
});

export const mildSlowdownSeparatePools: Variant = { knobs: { pools: 'split', slower: 4 } };
export const largerPoolSlowerReviews: Variant = { knobs: { workers: 12, slower: 10 } };

/** Separate pools with 14 workers in all. Requests come evenly: orders of 120 ms, and reviews of 2.4 s. */
export const withReviewWorkers = (forReviews: number): Variant => ({
  knobs: { pools: 'split', workers: 14, 'for-reviews': forReviews, slower: 20 },
  params: { arrivals: 'regular', workDistribution: 'constant', workUs: 120 * ms, heavyFactor: 20 },
});
