/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const comments = {
  protocol: 'comments',
  kinds: {
    order: { short: 'NEW', shape: 'square', label: 'comment' },
    confirmation: { short: 'OK', shape: 'circle', label: 'answer' },
    'wrong address': { short: 'NO', shape: 'circle', label: 'refusal' },
  },
  observe: 'label',
} as const;

export const orders = {
  protocol: 'orders',
  kinds: {
    order: { short: 'ORD', shape: 'square', label: 'order' },
    confirmation: { short: 'OK', shape: 'circle', label: 'confirmation' },
  },
  observe: 'totals',
} as const;

export const payments = {
  protocol: 'payments',
  kinds: {
    order: { short: 'PAY', shape: 'square', label: 'payment request' },
    confirmation: { short: 'RCP', shape: 'circle', label: 'receipt' },
  },
  observe: 'outcome',
} as const;
