/** Parameters of the small shop (lesson 31) and the busy shop (lessons 37 and 38). */

/** The incidents that the busy shop can face, one for each fallacy. */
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

export const PARAM_CHOICES = {
  tells: ['after saving', 'before saving', 'outbox'],
  storm: ['none', ...INCIDENTS],
} as const;

export const DEFAULT_PARAMS = {
  // The small shop.
  /** When the shop notifies the warehouse of an order. */
  tells: 'after saving' as (typeof PARAM_CHOICES.tells)[number],
  /** The customer's timeout. */
  patienceUs: 1_000_000,
  /** The outbox's resend interval, and the maximum sends per message (0 for no limit). */
  againUs: 500_000,
  sendsMost: 0,

  // The busy shop's safeguards. Read them through `isEnabled`.
  timeouts: false,
  recognises: false,
  breaker: false,
  outbox: false,
  metrics: false,
  review: false,

  /** Selects the incident in the scenario's script. */
  storm: 'none' as (typeof PARAM_CHOICES.storm)[number],
  /** The number of purchases and the interval between them. Pages are requested twice as often. */
  purchases: 90,
  buyEveryUs: 400_000,
  /** How long a customer waits before submitting the order again. */
  tapAgainUs: 4_000_000,
  workers: 4,
  /** The work time for a page at the shop, and for a charge at the payment service. */
  pageUs: 20_000,
  chargeUs: 60_000,
  /** With `timeouts`: the timeout of a call, and its total number of attempts. */
  timeoutUs: 1_000_000,
  tries: 2,
  /** With `breaker`: the consecutive failures that open it, and how long it stays open. */
  openAfter: 5,
  openUs: 1_000_000,
  /** The time to find the payment service's new address: with metrics, without, and once the lookup is automated. */
  measuredRepairUs: 9_000_000,
  blindRepairUs: 13_000_000,
  preparedRepairUs: 500_000,

  // The payment service.
  /** Rejects every charge immediately. */
  refuses: false,
  /** An attacker changes the amount of every fifth charge. */
  tampered: false,
};

export type CheckoutParams = Readonly<typeof DEFAULT_PARAMS>;
