/** Nora pays for a pizza. The receipt gets lost, and the service doesn't recognise the retry. */

import pizzaPaid from '#/protocols/orders/scenarios/pizza-paid';
import type { Authored, Scenario } from '#/scenarios';

const only = { param: 'memory', is: 'with the work' };

export default {
  ...pizzaPaid,
  name: 'idempotency-keys',
  checks: [
    { property: 'charged at most once', only },
    { property: 'a receipt means a charge', only },
  ],
} satisfies Authored<Scenario>;
