/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const liveUpdates = {
  protocol: 'live-updates',
  kinds: {
    picture: { short: 'PIC', shape: 'square', label: 'picture' },
    'take out': { short: 'OUT', shape: 'circle', label: 'take it out' },
  },
  observe: 'messages',
  checks: ['news is counted once'],
} as const;
