/** A shop with no safeguards, and eight fault scenarios. */

import type { Variant } from '#/course/author';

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
export const timeoutsAndRetries = withSafeguards('replies lost', 'timeouts', 'retries');
export const slowPhonesNoSafeguards = withSafeguards('slow phones');
export const slowPhonesRetries = withSafeguards('slow phones', 'retries');

export const slowCharges = withSafeguards('slow charges');
export const oneWorker: Variant = { params: { workers: 1 } };
