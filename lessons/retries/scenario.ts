import type { Variant } from '#/course/author';

export { default } from '#/protocols/service/scenarios/retries';

/** The default: a hundred phones, each doubling its wait from an initial 1 s. */
export const exponentialBackoff: Variant = {};
export const fixedBackoff: Variant = { knobs: { wait: 'fixed' } };
export const longFixedBackoff: Variant = { knobs: { wait: 'fixed', 'first-wait': 2 } };
export const fullJitter: Variant = { knobs: { wait: 'full jitter' } };

export const longQueue: Variant = { params: { queueCapacity: 99 } };
export const morePhones: Variant = { knobs: { wait: 'fixed', 'first-wait': 2, phones: 120 } };

export const roomFor50: Variant = { ...longFixedBackoff, params: { queueCapacity: 49 } };
export const roomFor75: Variant = { ...longFixedBackoff, params: { queueCapacity: 74 } };
/** The last wave would come after 30 s, long after the run has ended. */
export const longFirstWait: Variant = { knobs: { 'first-wait': 4 } };
export const smallerCrowd: Variant = {
  knobs: { wait: 'fixed', 'first-wait': 4, phones: 60 },
  params: { queueCapacity: 19 },
};
