/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const orSet = {
  protocol: 'or-set',
  kinds: {
    list: { short: 'LIST', shape: 'diamond', label: 'list' },
    merged: { short: 'BOTH', shape: 'circle', label: 'merged list' },
  },
  observe: 'lists',
} as const;
