import { bothWays, constantLatency, ms, second, set, type Variant } from '#/course/author';

export { default } from '#/protocols/service/scenarios/retries';

export const fixedBackoff: Variant = { knobs: { wait: 'fixed' } };
export const longFixedBackoff: Variant = { knobs: { wait: 'fixed', 'first-wait': 2 } };

export const morePhones: Variant = { knobs: { wait: 'fixed', 'first-wait': 2, phones: 120 } };

export const roomFor50: Variant = { ...longFixedBackoff, params: { queueCapacity: 49 } };
export const roomFor75: Variant = { ...longFixedBackoff, params: { queueCapacity: 74 } };
export const smallerCrowd: Variant = {
  knobs: { wait: 'fixed', 'first-wait': 4, phones: 60 },
  params: { queueCapacity: 19 },
};

/** The service is down from the start, and the phones double their wait without jitter. */
export const withOutage = (seconds: number): Variant => ({
  knobs: { phones: 25 },
  rules: bothWays('phones', 'service').map((link) => ({ ...link, rules: constantLatency(500 * ms) })),
  workload: [{ id: 'reconnect', at: 0, node: 'phones', op: { f: 'reconnect' } }],
  script: [
    { at: 0, command: set('rejectsAll', true) },
    { at: seconds * second, command: set('rejectsAll', false) },
  ],
});
