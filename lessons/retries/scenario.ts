import { second, type Variant } from '#/course/author';

export { default } from '#/protocols/service/scenarios/retries';

/** The default: a hundred phones, each doubling its wait from an initial 1 s. */
export const exponentialBackoff: Variant = {};
export const fixedBackoff: Variant = { knobs: { wait: 'fixed' } };
export const longFixedBackoff: Variant = { knobs: { wait: 'fixed', 'first-wait': 2 } };
/** Every wait is a random 0 to 2 s. */
export const randomWait: Variant = {
  knobs: { wait: 'full jitter', 'first-wait': 2 },
  params: { backoffCapUs: 2 * second },
};

export const morePhones: Variant = { knobs: { wait: 'fixed', 'first-wait': 2, phones: 120 } };

export const roomFor50: Variant = { ...longFixedBackoff, params: { queueCapacity: 49 } };
export const roomFor75: Variant = { ...longFixedBackoff, params: { queueCapacity: 74 } };
export const smallerCrowd: Variant = {
  knobs: { wait: 'fixed', 'first-wait': 4, phones: 60 },
  params: { queueCapacity: 19 },
};
