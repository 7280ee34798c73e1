/** A job queue with a visibility timeout, its workers, and a printer for their photo books. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { jobLabels } from './labels';
import { queue } from './queue';
import { bookScene } from './scene';
import { database, printer } from './services';
import { bookSpec } from './spec';
import type { JobDisk, JobMessages, JobParams } from './types';
import { POLL_TIMER, worker } from './worker';

export const jobQueue: ProtocolModule = {
  protocol: defineProtocol<JobMessages, JobParams, JobDisk>({
    name: 'job-queue',
    roles: { queue, worker, printer, database },
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume'],
    params: {
      visibilityTimeoutUs: 3_000_000,
      workUs: 4_000_000,
      hasHeartbeats: false,
      isIdempotent: false,
      isPoison: false,
      hasDeadLetters: false,
    },
  }),
  labels: jobLabels,
  specs: { book: bookSpec },
  scenes: { book: bookScene },
  isRoutine: ({ kind }) => kind === 'poll',
  isRoutineTimer: (name) => name === POLL_TIMER,
  limitations: ['The queue holds one job.', 'A late worker can still delete the job.'],
  choices: {},
  minimums: { visibilityTimeoutUs: 100_000, workUs: 10_000 },
};
