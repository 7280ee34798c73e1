/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const clockStore = {
  protocol: 'clock-store',
  kinds: {
    read: { short: 'R?', shape: 'square', label: 'read' },
    write: { short: 'W', shape: 'square', label: 'write' },
    done: { short: 'ACK', shape: 'circle', label: 'done' },
    value: { short: 'VAL', shape: 'circle', label: 'value' },
    gossip: { short: 'UPD', shape: 'hexagon', label: 'update' },
  },
  observe: 'values',
} as const;

export const ntp = {
  protocol: 'ntp',
  kinds: {
    'time request': { short: 'ASK', shape: 'square', label: 'time request' },
    time: { short: 'TIME', shape: 'circle', label: 'time reply' },
  },
  observe: 'errors',
} as const;
