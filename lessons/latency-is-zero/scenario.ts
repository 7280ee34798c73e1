/** Nora's phone in Sydney loads a menu from London, one dish per request. */

import type { Variant } from '#/course/author';

export { default } from '#/protocols/round-trips/scenarios/latency-is-zero';

// The default: Nora is in Sydney.
export const sydney: Variant = {};
export const fastServer: Variant = { knobs: { work: 0.5 } };
export const oneRequest: Variant = { knobs: { strategy: 'batched' } };
export const parallelRequests: Variant = { knobs: { strategy: 'parallel' } };

export const at1000Km: Variant = { knobs: { distance: 1000 } };
export const fastServerAt100Km: Variant = { knobs: { work: 0.5, distance: 100 } };
export const fastServerAt1000Km: Variant = { knobs: { work: 0.5, distance: 1000 } };
export const shortMenuAt2000Km: Variant = { knobs: { work: 40, distance: 2000, dishes: 10 } };

const KM_PER_MS = 200;
/** Five requests of six dishes, one after another. */
export const inFiveBatches = (delayMs: number): Variant => ({
  knobs: { dishes: 30, work: 4, distance: delayMs * KM_PER_MS },
  params: { batchSize: 6 },
});
