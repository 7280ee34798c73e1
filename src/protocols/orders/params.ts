/** Parameters of the orders protocol, grouped by feature. */

export const DEFAULT_PARAMS = {
  /** The number of orders that each app generates, the time of the first, and the interval. */
  orders: 0,
  initialDelayUs: 0,
  intervalUs: 1_000_000,
  /** The delay between the start of one app and the next. */
  staggerUs: 0,
  /** The maximum random delay of each app's start. */
  spreadUs: 0,
  // Retries.
  sends: 'once' as Choice<'sends'>,
  retries: 2,
  // Timeouts.
  timeoutUs: 1_000_000,
  timeoutMode: 'fixed' as Choice<'timeoutMode'>,
  /** An adaptive timeout is the measured one times the factor, plus the margin, and at least the minimum. */
  timeoutFactor: 1,
  timeoutMarginUs: 0,
  minTimeoutUs: 0,
  // Deduplication.
  deduplication: 'never' as Choice<'deduplication'>,
  duplicateReply: 'confirmation' as Choice<'duplicateReply'>,
  workUs: 0,
  // Address lookup.
  addressTtlUs: 30_000_000,
  repeatsLookup: false,
  gracePeriodUs: 0,
  // Renaming the address field.
  hasAddressField: false,
  dualReadUs: 0,
  /** If true, every order with the old name starts `dualReadUs` again. */
  extendsDualRead: false,
  // The secure channel.
  encrypts: false,
  usesMac: false,
  checksCertificate: false,
  // The malicious router.
  attack: 'none' as Choice<'attack'>,
  /** Which bit of the amount the attack `flip` changes: 1 to 8 from the left, or 0 for none. */
  flippedBit: 5,
};

export type OrdersParams = Readonly<typeof DEFAULT_PARAMS>;

export const PARAM_CHOICES = {
  sends: ['once', 'with retries', 'until confirmed'],
  timeoutMode: ['fixed', 'adaptive'],
  deduplication: ['never', 'after the work', 'before the work', 'with the work'],
  duplicateReply: ['confirmation', 'refusal'],
  attack: ['none', 'read', 'flip', 'impersonate', 'copy', 'copy with another number', 'each in turn'],
} as const;

export type Choice<K extends keyof typeof PARAM_CHOICES> = (typeof PARAM_CHOICES)[K][number];
