/** Scenario defaults: message styles, available faults and the observer. */

import { faults, networkFaults, nodeFaults } from '#/course/author';

export const clockStore = {
  protocol: 'clock-store',
  faults: faults(networkFaults, 'pause', 'resume', 'slow', 'clock', 'set', 'invoke'),
  kinds: {
    read: { short: 'R?', shape: 'square', label: 'read' },
    write: { short: 'W', shape: 'square', label: 'write' },
    done: { short: 'ACK', shape: 'circle', label: 'done' },
    value: { short: 'VAL', shape: 'circle', label: 'value' },
    news: { short: 'UPD', shape: 'hexagon', label: 'update' },
  },
  observe: 'values',
} as const;

export const ntp = {
  protocol: 'ntp',
  faults: faults(networkFaults, nodeFaults, 'clock', 'set', 'invoke'),
  kinds: {
    ask: { short: 'ASK', shape: 'square', label: 'time request' },
    time: { short: 'TIME', shape: 'circle', label: 'time reply' },
  },
  observe: 'errors',
} as const;
