/** Two teams rename a field. The kitchen deploys at 3 s, and the apps three seconds later. */

import type { Variant } from '#/course/author';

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

export const kitchenFirst: Variant = {};
export const expandThenContract = withDeployTimes(3, 6, 6, 5);
