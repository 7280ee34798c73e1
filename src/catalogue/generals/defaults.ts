/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const generals = {
  protocol: 'generals',
  kinds: {
    order: { short: 'A', shape: 'square', label: 'order' },
    report: { short: 'SAID', shape: 'circle', label: 'report' },
  },
  observe: 'payments',
} as const;
