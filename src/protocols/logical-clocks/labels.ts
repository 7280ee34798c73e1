/** The words for the messages, operations, disk writes and timers of servers with logical clocks. */

import { defineLabels, reply } from '#/engine/contracts/labels';
import type { Params } from '#/engine/sim';
import { formatRoundedClock } from '../time/timestamp';
import type { ClockDisk, ClockMessages, ServerState } from './types';

/** Formats the timestamp that the log is sorted by, if the message carries it. */
function formatSortKey({ number, time }: ServerState, params: Params): string | null {
  if (params.sort === 'number') return `timestamp ${number}`;
  return time && params.timestamps === 'hybrid' ? formatRoundedClock(time) : null;
}

export const clockLabels = defineLabels<ClockMessages, ClockDisk>({
  title: 'Logical clocks',
  messages: {
    job: { noun: 'order', text: (body, { params }) => formatSortKey(body, params) ?? body.job },
    notify: reply('unlock message', (body, { params }) => formatSortKey(body, params)),
  },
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
  },
});
