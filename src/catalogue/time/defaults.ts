/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages, toNodes } from '#/course/author';

export const clockStore = {
  protocol: 'clock-store',
  faults: faults(toMessages, 'pause', 'resume', 'slow', 'clock', 'set', 'invoke'),
  kinds: {
    read: { short: 'R?', shape: 'square', words: 'read' },
    write: { short: 'W', shape: 'square', words: 'write' },
    done: { short: 'ACK', shape: 'circle', words: 'done' },
    value: { short: 'VAL', shape: 'circle', words: 'value' },
    news: { short: 'UPD', shape: 'hexagon', words: 'update' },
  },
  observe: 'values',
} as const;

export const ntp = {
  protocol: 'ntp',
  faults: faults(toMessages, toNodes, 'clock', 'set', 'invoke'),
  kinds: {
    ask: { short: 'ASK', shape: 'square', words: 'time request' },
    time: { short: 'TIME', shape: 'circle', words: 'time reply' },
  },
  observe: 'errors',
} as const;
