/** The words for the messages, operations, disk writes and timers of a consumer group. */

import { defineLabels, refusal, reply, TIMEOUT } from '#/engine/contracts/labels';
import { formatCount } from '#/engine/text';
import { countPublished, OWNER_TIMER } from './broker';
import { POLL_TIMER } from './consumer';
import type { GroupDisk, GroupMessages } from './types';

export const groupLabels = defineLabels<GroupMessages, GroupDisk>({
  title: 'Consumer groups',
  icons: { broker: 'mail', database: 'database' },
  messages: {
    poll: 'poll',
    batch: reply('batch', ({ refunds }) => `refunds ${refunds[0]?.offset}–${refunds.at(-1)?.offset}`),
    commit: { noun: 'offset commit', text: ({ offset }) => `commit offset ${offset}` },
    committed: reply('commit confirmation', 'done'),
    read: 'offset query',
    offset: reply('stored offset', ({ offset }) => `offset ${offset}`),
    write: {
      noun: 'payment',
      text: ({ refund }) => `${refund.isMalformed ? 'set aside' : 'pay'} refund ${refund.offset}`,
    },
    written: reply('payment confirmation', 'done'),
    rejected: refusal('rejection'),
  },
  operations: { publish: (count) => `batch of ${formatCount(countPublished(count), 'refund')}` },
  writes: {
    log: { append: ({ offset }) => `appends refund ${offset} to the log` },
    committed: (offset) => `stores committed offset ${offset}`,
    assignment: ({ consumer }) =>
      consumer === null ? 'takes the log away from its owner' : `assigns the log to ${consumer}`,
    payments: { append: ({ offset }) => `pays refund ${offset}` },
    'dead letters': { append: ({ offset }) => `puts refund ${offset} in the dead-letter queue` },
    'stored offset': (offset) => `stores offset ${offset}`,
  },
  timers: {
    [POLL_TIMER]: { noun: 'pause between polls', firedVerb: 'ends' },
    [OWNER_TIMER]: { noun: 'poll timeout', firedVerb: 'runs out' },
    work: { noun: 'work on a refund', firedVerb: 'ends' },
    timeout: TIMEOUT,
  },
  lanes: { call: () => 'new refunds' },
});
