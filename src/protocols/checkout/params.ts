/** Parameters of the `shop` role (in `outbox`) and the `store` role (in `starting-small`). */

/** The incidents that the `store` role can face. */
export const INCIDENTS = [
  'replies lost',
  'slow charges',
  'full link',
  'fake amounts',
  'new address',
  'restarts',
  'no payments',
  'slow phones',
] as const;
export type Incident = (typeof INCIDENTS)[number];

/** The days of the `releases` scene, and the simulated time that stands for one. */
export const DAYS = ['Monday', 'Tuesday', 'Wednesday'] as const;
export const SHOP_DAY_US = 4_000_000;

export const PARAM_CHOICES = {
  notification: ['after saving', 'before saving', 'outbox'],
  incident: ['none', ...INCIDENTS],
} as const;

export const DEFAULT_PARAMS = {
  // The `shop` role.
  /** When the shop notifies the warehouse of an order. */
  notification: 'after saving' as (typeof PARAM_CHOICES.notification)[number],
  /** Except with `before saving`: the time between the save and the message. At 0, one handler does both. */
  notifyDelayUs: 0,
  customerTimeoutUs: 1_000_000,
  /** The outbox's resend interval, and the maximum sends per message (0 for no limit). */
  resendIntervalUs: 500_000,
  maxSends: 0,

  // The `store` role's safeguards. Read them through `isEnabled`.
  timeouts: false,
  deduplicates: false,
  breaker: false,
  outbox: false,
  metrics: false,
  /** After an incident first occurs, the team fixes its root cause. */
  review: false,

  /** Selects the incident in the scenario's script. */
  incident: 'none' as (typeof PARAM_CHOICES.incident)[number],
  /** The number of purchases and the interval between them. Pages are requested twice as often. */
  purchases: 90,
  purchaseIntervalUs: 400_000,
  /** How long a customer waits before submitting the order again. */
  resubmitAfterUs: 4_000_000,
  workers: 4,
  /** The work time for a page at the shop, and for a charge at the payment service. */
  pageUs: 20_000,
  chargeUs: 60_000,
  /** With `timeouts`: the timeout of a call, and its total number of attempts. */
  timeoutUs: 1_000_000,
  tries: 2,
  /** With `breaker`: the consecutive failures that open it, and how long it stays open. */
  breakerFailures: 5,
  openUs: 1_000_000,
  /**
   * How long the team takes to find the payment service's new address: with metrics (measured), without
   * metrics (blind), and once the lookup is automated (prepared).
   */
  measuredRepairUs: 9_000_000,
  blindRepairUs: 13_000_000,
  preparedRepairUs: 500_000,

  // The warehouse.
  /** A bug: with `deduplicates`, it takes every order number up to its highest for a repeat. */
  remembersOnlyHighest: false,

  // The payment service.
  /** Rejects every charge immediately. */
  rejectsCharges: false,
  /** An attacker changes the amount of every fifth charge. */
  tampered: false,
};

export type CheckoutParams = Readonly<typeof DEFAULT_PARAMS>;
