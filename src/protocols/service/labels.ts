/** The words for the messages, operations, disk writes and timers of a service under load. */

import { BACKOFF, defineLabels, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import type { ServiceDisk, ServiceMessages } from './types';

/** The timers of `workload.ts`. */
export const WORKLOAD_TIMERS = {
  'next call': 'next call timer',
  'think time': { noun: 'think time', firedVerb: 'ends' },
  'check for new calls': 'timer to check for new calls',
};

export const serviceLabels = defineLabels<ServiceMessages, ServiceDisk>({
  title: 'Service under load',
  messages: {
    request: 'request',
    answer: reply('answer'),
    rejection: 'rejection',
    lookup: 'lookup',
    found: reply('reviews'),
  },
  operations: { call: 'call', reconnect: 'reconnect' },
  writes: { pending: 'saves its open calls' },
  timers: {
    ...WORKLOAD_TIMERS,
    'timeout of': TIMEOUT,
    'pause before retrying': BACKOFF,
    job: WORK,
    work: WORK,
  },
});
