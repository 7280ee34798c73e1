/** The world of lesson 28: customers who pay by card, and a payment service that is down for five seconds. */

import payments from '#/catalogue/service/scenarios/payments';
import { adapt, crash, restart, rule, second, type World } from '#/course/author';

export default adapt(payments, {
  name: 'circuit-breaker',
  results: {
    'nobody calls': 'Nobody has paid yet.',
    'all served': 'All {answered} customers could pay.',
    'down, wait': 'Payments is down. {failed after a wait} customers waited for an error.',
    'down, at once': 'Payments is down. {failed at once} customers saw an error at once.',
    'some wait': '{share} % could pay. {failed after a wait} customers waited for an error.',
    'some at once':
      '{share} % could pay. {failed at once} errors at once, {failed after a wait} after a wait.',
  },
});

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
    { at: 0, command: rule(requests, { loss: 0.4 }) },
    { at: 5 * second, command: crash('payments') },
    { at: 10 * second, command: rule(requests, { loss: 0 }) },
    { at: 10 * second, command: restart('payments') },
  ],
});
