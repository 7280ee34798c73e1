/** The words for the messages, operations, disk writes and timers of servers with logical clocks. */

import { defineLabels, reply } from '#/engine/contracts/labels';
import type { ClockDisk, ClockMessages, LogLine } from './types';

export const clockLabels = defineLabels<ClockMessages, ClockDisk>({
  title: 'Logical clocks',
  messages: { job: 'order', notify: reply('unlock message') },
  operations: {
    order: (job) => `order of ${String(job)}`,
    open: 'opening',
    notify: (node) => `message to ${String(node)}`,
  },
  writes: {
    task: 'saves its task',
    log: { append: ({ job, text }) => `writes “${job} ${text}” to its log` },
    clocks: 'saves its clocks',
  },
  timers: {},
  lanes: {
    call: ({ value }) => String(value),
    change: ({ key, value }) => (key === 'log' ? (value as Pick<LogLine, 'text'>).text : null),
  },
});
