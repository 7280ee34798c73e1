/** One app runs on three networks. The kitchen crashes before the fourth orders. */

import { bothWays, crash, ms, rule, set, type Variant } from '#/course/author';

export { default } from '#/protocols/orders/scenarios/network-is-homogeneous';

export const fixedTimeout: Variant = {};
export const adaptiveTimeout: Variant = { knobs: { 'timeout-mode': 'adaptive' } };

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

/** Enough orders for the measured timeouts to settle. The faults below hit the last one. */
export const SETTLED_ORDERS = 14;
export const FAULT_AT_US = 9750 * ms;
export const kitchenPauses: Variant = { script: [{ at: FAULT_AT_US, command: set('workUs', 300 * ms) }] };
export const kitchenCrashes: Variant = { script: [{ at: FAULT_AT_US, command: crash('kitchen') }] };

export const TIMEOUT_CHANGES = {
  margin: { timeoutMarginUs: 400 * ms },
  minimum: { minTimeoutUs: 450 * ms },
  triple: { timeoutFactor: 3 },
};

/** Each app measures one answer, and waits at least 450 ms for the second, before which Sam pauses. */
export const pauseWithMinimum = (pauseMs: number): Variant => ({
  ...adaptiveTimeout,
  params: { orders: 2, ...TIMEOUT_CHANGES.minimum },
  script: [
    ...Object.entries({ office: 5, train: 60, ferry: 300 }).map(([app, delayMs]) => ({
      at: 0,
      command: rule(bothWays(app, 'kitchen'), { latency: { profile: 'constant', us: delayMs * ms } }),
    })),
    { at: 700 * ms, command: set('workUs', pauseMs * ms) },
  ],
});
