/** The words for the messages, operations, disk writes and timers of a job queue. */

import { defineLabels, reply, TIMEOUT } from '#/engine/contracts/labels';
import { VISIBILITY_TIMER } from './queue';
import type { Job, JobDisk, JobMessages } from './types';
import { POLL_TIMER, WORK_TIMER } from './worker';

const JOB_WRITES: Record<Job['status'], string> = {
  visible: 'makes the job visible',
  hidden: 'hides the job',
  deleted: 'deletes the job',
  'dead letter': 'moves the job to the dead-letter queue',
};

export const jobLabels = defineLabels<JobMessages, JobDisk>({
  title: 'Job queues',
  icons: { queue: 'mail', printer: 'store', database: 'database' },
  messages: {
    poll: 'poll',
    job: reply('job'),
    heartbeat: 'heartbeat',
    delete: 'delete request',
    lookup: 'lookup',
    found: reply('order'),
    missing: reply('empty result'),
    print: 'print request',
    printed: reply('confirmation'),
  },
  operations: { enqueue: 'new job', insert: 'insert of the order', commit: 'commit' },
  writes: {
    job: ({ status }) => JOB_WRITES[status],
    order: 'commits the order',
    books: { append: () => 'prints a book' },
  },
  timers: {
    [POLL_TIMER]: { noun: 'pause between polls', firedVerb: 'ends' },
    [VISIBILITY_TIMER]: { noun: 'visibility timeout', firedVerb: 'runs out' },
    [WORK_TIMER]: { noun: 'work on the book', firedVerb: 'ends' },
    heartbeat: { noun: 'pause between heartbeats', firedVerb: 'ends' },
    timeout: TIMEOUT,
  },
  lanes: { call: ({ f }) => (f === 'enqueue' ? 'new job' : null) },
});
