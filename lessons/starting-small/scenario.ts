/** A shop with no safeguards, and eight fault scenarios. */

import { crash, lose, message, ms, restart, second, type Variant } from '#/course/author';

export { default } from '#/protocols/checkout/scenarios/starting-small';

const SAFEGUARDS = ['timeouts', 'retries', 'breaker', 'outbox', 'review'] as const;
type Safeguard = (typeof SAFEGUARDS)[number];

export const withSafeguards = (fault: string, ...enabled: readonly Safeguard[]): Variant => ({
  knobs: {
    incident: fault,
    ...Object.fromEntries(SAFEGUARDS.map((safeguard) => [safeguard, enabled.includes(safeguard)])),
  },
});

export const noSafeguards: Variant = {};
export const timeouts = withSafeguards('replies lost', 'timeouts');
export const slowPhonesNoSafeguards = withSafeguards('slow phones');
export const slowPhonesRetries = withSafeguards('slow phones', 'retries');

export const slowCharges = withSafeguards('slow charges');
export const oneWorker: Variant = { params: { workers: 1 } };

/** Thirty customers in 12 s. Four charges get lost in the first 4 s, and then two receipts every 4 s. */
export const lossyPayments: Variant = {
  knobs: { incident: 'none' },
  params: { purchases: 30 },
  script: [
    ...[2, 4, 6, 7].map((nth) => lose(message('shop', 'payments', 'charge', nth), 10 * ms)),
    ...[8, 9, 20, 21].map((nth) => lose(message('payments', 'shop', 'receipt', nth), 10 * ms)),
  ],
};

/** A charge and all messages take 1.3 s. Customers come far enough apart to find a free worker. */
export const withTimeout = (seconds: number): Variant => ({
  ...withSafeguards('none', 'timeouts', 'outbox'),
  params: {
    timeoutUs: seconds * second,
    tries: 1,
    chargeUs: 1220 * ms,
    purchases: 10,
    purchaseIntervalUs: 2 * second,
  },
  script: [
    { at: 0, command: crash('warehouse') },
    { at: 25 * second, command: restart('warehouse') },
  ],
});
