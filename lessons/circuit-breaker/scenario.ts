/** Customers pay by card, and the payment service is down for five seconds. */

import { crash, ms, restart, second, type Variant } from '#/course/author';

export { default } from '#/protocols/service/scenarios/circuit-breaker';

type Knobs = NonNullable<Variant['knobs']>;

/** The outage of the puzzles, from 1 s to 6 s. */
export const earlyOutage: Variant = {
  knobs: { down: 0 },
  script: [
    { at: second, command: crash('payments') },
    { at: 6 * second, command: restart('payments') },
  ],
};
export const earlyOutageWithBreaker: Variant = { ...earlyOutage, knobs: { down: 0, breaker: true } };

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

/** Payments crashes between two calls, which come every 100 ms. */
export const withShortOutage = (seconds: number): Variant => ({
  knobs: { down: 0, breaker: true, timeout: 1000 },
  params: {
    arrivals: 'regular',
    callsPerSecond: 10,
    workDistribution: 'constant',
    breakerOpenUs: 60 * second,
  },
  script: [
    { at: 2080 * ms, command: crash('payments') },
    { at: 2080 * ms + Math.round(seconds * second), command: restart('payments') },
  ],
});
