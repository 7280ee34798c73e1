/** A consumer group: a broker with a log of refunds, consumers that take turns on it, and a database. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { broker, OWNER_TIMER } from './broker';
import { consumer, POLL_TIMER } from './consumer';
import { database } from './database';
import { groupLabels } from './labels';
import { refundsScene } from './scene';
import { refundsSpec } from './spec';
import { COMMIT_MODES, type GroupDisk, type GroupMessages, type GroupParams } from './types';

export const consumerGroup: ProtocolModule = {
  protocol: defineProtocol<GroupMessages, GroupParams, GroupDisk>({
    name: 'consumer-group',
    roles: { broker, consumer, database },
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume'],
    params: {
      commit: 'after',
      batchSize: 10,
      workUs: 20_000,
      pollTimeoutUs: 5_000_000,
      hasPoison: false,
      hasDeadLetters: false,
    },
  }),
  labels: groupLabels,
  specs: { refunds: refundsSpec },
  scenes: { refunds: refundsScene },
  isRoutine: ({ kind }) => kind === 'poll',
  isRoutineTimer: (name) => name === POLL_TIMER || name === OWNER_TIMER,
  limitations: [
    'The log has one partition, on one broker, and keeps its messages for ever.',
    'The broker notices a failed consumer only by its missing polls. There are no heartbeats.',
  ],
  choices: { commit: COMMIT_MODES },
  minimums: { batchSize: 1, workUs: 10_000, pollTimeoutUs: 100_000 },
};
