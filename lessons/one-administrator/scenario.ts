/** Two teams rename a field. The kitchen deploys at 3 s, and the apps three seconds later. */

import { ms, rule, second, type Variant } from '#/course/author';

export { default } from '#/protocols/orders/scenarios/one-administrator';

export const withDeployTimes = (
  kitchen: number,
  phone: number,
  web: number,
  overlapSeconds = 0,
): Variant => ({
  knobs: {
    'kitchen-deploys': kitchen,
    'phone-deploys': phone,
    'web-deploys': web,
    'dual-read': overlapSeconds,
  },
});

/** The orders of the puzzles: each app sends five, just after each full second. */
export const fiveOrders = { orders: 5, initialDelayUs: 100 * ms, staggerUs: 0 };
export const expandThenContract = withDeployTimes(3, 6, 6, 5);

/** Only the phone keeps the old name, which Sam removes after 4 s without it. Its link gets slower at 3 s. */
export const withSlowerPhone = (delaySeconds: number): Variant => ({
  knobs: { 'dual-read': 4 },
  params: { extendsDualRead: true, orders: 6, timeoutUs: 10 * second },
  workload: ['kitchen', 'web'].map((node) => ({ at: 0, node, op: { f: 'deploy' } })),
  script: [
    {
      at: 3 * second,
      command: rule([{ from: 'phone', to: 'kitchen' }], {
        latency: { profile: 'constant', us: Math.round(delaySeconds * second) },
      }),
    },
  ],
});
