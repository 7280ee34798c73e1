/** One app runs on three networks. The kitchen crashes before the fourth orders. */

import { ms, rule, type Variant } from '#/course/author';

export { default } from '#/protocols/orders/scenarios/network-is-homogeneous';

export const fixedTimeout: Variant = {};
export const adaptiveTimeout: Variant = { knobs: { 'timeout-mode': 'adaptive' } };
export const shortTimeout: Variant = { knobs: { timeout: 200 } };
export const ferryInPort: Variant = { knobs: { 'ferry-delay': 5 } };

/** Sets how long the third and last confirmation travels to each of these apps. */
const withLastAnswers = (delaysMs: Record<string, number>): Variant => ({
  params: { orders: 3 },
  script: Object.entries(delaysMs).map(([to, delayMs]) => ({
    at: 1500 * ms,
    command: rule([{ from: 'kitchen', to }], { latency: { profile: 'constant', us: delayMs * ms } }),
  })),
});

/** 750 ms longer than usual. */
export const slowerTrainAndFerry: Variant = {
  ...withLastAnswers({ train: 950, ferry: 1050 }),
  ...adaptiveTimeout,
};

/** 200 ms longer than usual, on every link. */
const slowerAnswers = withLastAnswers({ office: 205, train: 400, ferry: 500 });
export const slowerWithAdaptiveTimeout: Variant = { ...slowerAnswers, ...adaptiveTimeout };
export const slowerWithFixedTimeout = (timeout: number): Variant => ({
  ...slowerAnswers,
  knobs: { timeout },
});
