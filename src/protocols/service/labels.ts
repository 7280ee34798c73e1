/** The words for the messages, operations, disk writes and timers of a service under load. */

import { BACKOFF, defineLabels, refusal, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import type { ServiceDisk, ServiceMessages } from './types';

/** The timers of `workload.ts`. */
export const WORKLOAD_TIMERS = {
  'next call': 'next call timer',
  'think time': { noun: 'think time', firedVerb: 'ends' },
  'check for new calls': 'timer to check for new calls',
};

export const serviceLabels = defineLabels<ServiceMessages, ServiceDisk>({
  title: 'Service under load',
  icons: { client: 'users', phones: 'phone', shop: 'store', payments: 'card', dependency: 'star' },
  messages: {
    request: { noun: 'request', text: ({ heavy }) => (heavy ? 'reviews?' : null) },
    answer: reply('answer'),
    rejection: refusal('rejection'),
    lookup: 'lookup',
    found: reply('reviews'),
    score: 'score',
  },
  operations: { call: 'call', reconnect: 'reconnect' },
  writes: { pending: 'saves its open calls' },
  timers: {
    ...WORKLOAD_TIMERS,
    'timeout of': TIMEOUT,
    'pause before retrying': BACKOFF,
    phone: 'retry timer',
    'next score': 'score timer',
    silence: 'silence timer',
    job: WORK,
    work: WORK,
  },
});
