/** Parameters of the orders protocol, grouped by feature. */

export const DEFAULT_PARAMS = {
  /** The number of orders that each app generates, the time of the first, and the interval. */
  orders: 0,
  firstUs: 0,
  everyUs: 1_000_000,
  /** The delay between the start of one app and the next. */
  staggerUs: 0,
  /** The maximum random delay of each app's start. */
  spreadUs: 0,
  // Retries.
  sends: 'once' as Choice<'sends'>,
  retries: 2,
  // Timeouts.
  timeoutUs: 1_000_000,
  patience: 'fixed' as Choice<'patience'>,
  // Deduplication.
  memory: 'never' as Choice<'memory'>,
  workUs: 0,
  // Address lookup.
  addressKeptUs: 30_000_000,
  asksAgain: false,
  staysOpenUs: 0,
  // The address field's rename.
  addressed: false,
  readsBothUs: 0,
  // The secure channel.
  encrypts: false,
  seals: false,
  checksCertificate: false,
  // The router.
  attack: 'none' as Choice<'attack'>,
};

export type OrdersParams = Readonly<typeof DEFAULT_PARAMS>;

export const PARAM_CHOICES = {
  sends: ['once', 'with retries', 'until confirmed'],
  patience: ['fixed', 'learned'],
  memory: ['never', 'after the work', 'before the work', 'with the work'],
  attack: ['none', 'read', 'flip', 'pose', 'copy', 'copy with another number', 'each in turn'],
} as const;

export type Choice<K extends keyof typeof PARAM_CHOICES> = (typeof PARAM_CHOICES)[K][number];
