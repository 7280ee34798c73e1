/** The words for the messages, operations, disk writes and timers of the clock protocols. */

import {
  defineLabels,
  fitMessage,
  formatOperand,
  type LabelTables,
  READ_WRITE_OPERATIONS,
  reply,
  TIMEOUT,
  WORK,
} from '#/engine/contracts/labels';
import type { Json } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import { formatRoundedClock } from './timestamp';
import type { TimeDisk, TimeMessages } from './types';

function formatGossip({ cells }: TimeMessages['gossip']): string | null {
  const [cell, ...others] = Object.values(cells);
  if (!cell || others.length > 0) return null;
  const value = formatValue(cell.value);
  return fitMessage(`${value}, ${formatRoundedClock(cell.timestamp)}`, value);
}

const measure = (durationMs: Json): string => `measurement of ${formatOperand(durationMs)} ms`;

const shared: Pick<LabelTables<TimeMessages, TimeDisk>, 'messages' | 'writes' | 'timers'> = {
  messages: {
    read: 'read',
    write: { noun: 'write', text: ({ value }) => `write ${formatValue(value)}` },
    done: reply('“done”', 'done'),
    rejected: reply('rejection'),
    value: reply('value', ({ value }) => formatValue(value ?? null)),
    gossip: { noun: 'update', text: formatGossip },
    'time request': { noun: 'time request', text: 'time?' },
    time: reply('time reply', ({ t1 }) => formatRoundedClock({ l: t1, c: 0 })),
  },
  writes: {
    store: 'stores a value with its timestamp',
    home: 'stores which replica it asks',
    latestTimestamp: 'stores its latest timestamp',
  },
  timers: {
    'timeout of': TIMEOUT,
    'wait for': { noun: 'commit wait', firedVerb: 'ends' },
    poll: 'clock sync timer',
    gossip: 'replication timer',
    stopwatch: { noun: 'stopwatch', firedVerb: 'stops' },
    answer: WORK,
  },
};

export const ntpLabels = defineLabels<TimeMessages, TimeDisk>({
  ...shared,
  title: 'NTP',
  icons: { time: 'clock' },
  operations: { measure },
});

export const storeLabels = defineLabels<TimeMessages, TimeDisk>({
  ...shared,
  title: 'Clock store',
  icons: { replica: 'database', time: 'clock', client: 'user', shop: 'server', bank: 'server' },
  operations: { read: READ_WRITE_OPERATIONS.read, write: READ_WRITE_OPERATIONS.write, measure },
  lanes: {
    call({ f, value }, result) {
      if (f === 'read')
        return result?.as === 'value' ? `reads ${formatValue(result.value ?? null)}` : 'reads';
      if (f !== 'write' || value === null || typeof value === 'object') return null;
      return result?.as === 'value' ? `${formatValue(value)}: done` : formatValue(value);
    },
  },
});
