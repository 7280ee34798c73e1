/** The words for the messages, operations, disk writes and timers of the failure detector. */

import { defineLabels, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import type { DetectorDisk, DetectorMessages } from './types';

export const detectorLabels = defineLabels<DetectorMessages, DetectorDisk>({
  title: 'Failure detector',
  icons: { monitor: 'monitor' },
  messages: {
    question: { noun: 'question', text: 'are you there?' },
    answer: reply('answer', 'yes'),
    order: { noun: 'order' },
  },
  operations: {},
  writes: {
    verdicts: {
      append: ({ peer, status }) =>
        status === 'dead' ? `declares ${peer} dead` : `notes that ${peer} is back`,
    },
    routing: { append: ({ peer, getsOrders }) => `${getsOrders ? 'resumes' : 'stops'} ${peer}’s orders` },
  },
  timers: { 'wait for': TIMEOUT, heartbeat: 'heartbeat timer', answer: WORK, orders: 'order timer' },
});
