/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const rpc = {
  protocol: 'rpc',
  kinds: {
    charge: { short: 'CHG', shape: 'square', label: 'charge' },
    receipt: { short: 'RCP', shape: 'circle', label: 'receipt' },
    error: { short: 'ERR', shape: 'circle', label: 'error reply' },
  },
  observe: 'outcome',
  checks: ['a receipt means a charge', 'failed means nothing happened'],
} as const;
