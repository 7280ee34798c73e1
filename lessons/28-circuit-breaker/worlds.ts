/** The worlds that the lesson speaks of: a dead service, a flaky one and a slow one, with the breaker and without. */

import { crash, restart, second } from '#/author';
import type { World } from '#/scenarios';

type Knobs = NonNullable<World['knobs']>;

/** Payments is down from 3 s to 8 s. */
export const withoutBreaker: World = {};
export const withBreaker: World = { knobs: { breaker: true } };

/** Payments works, but many of the shop’s requests get lost. */
const lossy = (knobs: Knobs): World => ({ knobs: { down: 0, lost: 40, ...knobs } });
export const flakyWithout = lossy({});
export const flaky = lossy({ breaker: true });
export const hardlyFlaky = lossy({ breaker: true, lost: 10 });
export const flakyTolerant = lossy({ breaker: true, failures: 9 });

/** Payments works, but takes longer. */
const slower = (slowdown: number, knobs: Knobs = {}): World => ({
  knobs: { down: 0, breaker: true, slowdown, ...knobs },
});
export const slowWithout = slower(5, { breaker: false });
export const slow = slower(5);
export const slowOpenLong = slower(5, { open: 5 });
export const slightlySlow = slower(3);

/** Down for one second only. */
const briefly = (open: number): World => ({ knobs: { breaker: true, down: 1, open } });
export const longerThanTheOutage = briefly(5);
export const soonClosed = briefly(0.5);

/** First flaky for five seconds, then dead for five. The script sets the loss too, so that the slider can’t solve the challenge. */
const requests = [{ from: 'shop', to: 'payments' }];
export const flakyThenDead = (knobs: Knobs): World => ({
  knobs: { down: 0, lost: 40, ...knobs },
  script: [
    { at: 0, command: { verb: 'rule', links: requests, rules: { loss: 0.4 } } },
    { at: 5 * second, command: crash('payments') },
    { at: 10 * second, command: { verb: 'rule', links: requests, rules: { loss: 0 } } },
    { at: 10 * second, command: restart('payments') },
  ],
});
