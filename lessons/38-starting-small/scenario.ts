/** A shop with no safeguards, and eight fault schedules, one for each fallacy. */

import busyShop from '#/catalogue/checkout/scenarios/busy-shop';
import { adapt, type Variant } from '#/course/author';

export default adapt(busyShop, {
  name: 'starting-small',
  until: { type: 'timer fired', name: 'next page', nth: 180 },
});

export const habits = ['timeouts', 'retries', 'breaker', 'outbox', 'review'] as const;
type Safeguard = (typeof habits)[number];

export const storms = [
  'replies lost',
  'slow charges',
  'full link',
  'fake amounts',
  'new address',
  'restarts',
  'no payments',
  'slow phones',
] as const;
type FaultScheduleName = (typeof storms)[number];

const withSafeguards = (fault: FaultScheduleName, ...enabled: readonly Safeguard[]): Variant => ({
  knobs: {
    storm: fault,
    ...Object.fromEntries(habits.map((safeguard) => [safeguard, enabled.includes(safeguard)])),
  },
});

export const nothing = withSafeguards('replies lost');
export const timeouts = withSafeguards('replies lost', 'timeouts');
export const timeoutsAndRetries = withSafeguards('replies lost', 'timeouts', 'retries');
export const phonesNothing = withSafeguards('slow phones');
export const phonesRetries = withSafeguards('slow phones', 'retries');

export const link = withSafeguards('full link');
export const linkSolved = withSafeguards('full link', 'timeouts', 'retries', 'outbox');
export const linkNoRetries = withSafeguards('full link', 'timeouts', 'outbox', 'breaker');
export const linkNoTimeouts = withSafeguards('full link', 'retries', 'outbox');
