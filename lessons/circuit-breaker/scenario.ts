/** Customers pay by card, and the payment service is down for five seconds. */

import { second, set, type Variant } from '#/course/author';

export { default } from '#/protocols/service/scenarios/circuit-breaker';

type Knobs = NonNullable<Variant['knobs']>;

/** The payment service is down from 3 s to 8 s. */
export const withoutBreaker: Variant = {};
export const withBreaker: Variant = { knobs: { breaker: true } };

/** For the same five seconds, the payment service answers every call with an error. */
export const rejecting: Variant = {
  knobs: { down: 0 },
  script: [
    { at: 3 * second, command: set('rejectsAll', true) },
    { at: 8 * second, command: set('rejectsAll', false) },
  ],
};

/** The payment service is up, but many of the shop's requests are lost. */
const withLoss = (knobs: Knobs): Variant => ({ knobs: { down: 0, lost: 40, ...knobs } });
export const flaky = withLoss({ breaker: true });
export const slightlyFlaky = withLoss({ breaker: true, lost: 10 });
export const flakyStrict = withLoss({ breaker: true, lost: 20, failures: 3 });
export const flakyTolerant = withLoss({ breaker: true, failures: 9 });

/** The payment service is up, but slow. */
const withSlowdown = (slowdown: number, knobs: Knobs = {}): Variant => ({
  knobs: { down: 0, breaker: true, slowdown, ...knobs },
});
export const slow = withSlowdown(5);
export const slowOpenLong = withSlowdown(5, { open: 5 });
export const slightlySlow = withSlowdown(3);
export const slower = withSlowdown(6);
