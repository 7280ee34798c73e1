/** The words for the messages, operations, disk writes and timers of a chain of services. */

import { BACKOFF, defineLabels, refusal, reply, TIMEOUT, WORK } from '#/engine/contracts/labels';
import { WORKLOAD_TIMERS } from '../service/labels';
import { BACKOFF_TIMER, TIMEOUT_TIMER, WORK_TIMER } from './calls';
import type { CascadeMessages } from './types';

export const cascadeLabels = defineLabels<CascadeMessages>({
  title: 'Chain of services',
  icons: { client: 'users', web: 'globe', database: 'database' },
  messages: {
    request: 'request',
    answer: reply('answer'),
    rejection: refusal('rejection'),
    failure: refusal('failure'),
  },
  operations: { call: 'call' },
  writes: {},
  timers: { ...WORKLOAD_TIMERS, [WORK_TIMER]: WORK, [TIMEOUT_TIMER]: TIMEOUT, [BACKOFF_TIMER]: BACKOFF },
});
