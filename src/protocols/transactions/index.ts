/** Two clients run transactions on one database, at PostgreSQL's isolation levels. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol } from '#/engine/sim';
import { client } from './client';
import { database } from './database';
import { transactionLabels } from './labels';
import { transactionsScene } from './scene';
import { transactionsSpec } from './spec';
import {
  FIXES,
  JOBS,
  LEVELS,
  RETRIES,
  type TransactionDisk,
  type TransactionMessages,
  type TransactionParams,
} from './types';

export const transactions: ProtocolModule = {
  protocol: defineProtocol<TransactionMessages, TransactionParams, TransactionDisk>({
    name: 'transactions',
    roles: { client, database },
    assumes: [
      'drop',
      'hold',
      'release',
      'delay',
      'cut',
      'heal',
      'rule',
      'crash',
      'restart',
      'pause',
      'resume',
    ],
    params: {
      job: 'sell',
      level: 'read committed',
      fix: 'none',
      retry: 'if rolled back',
      maxAttempts: 3,
      backoffUs: 50_000,
      timeoutUs: 3_000_000,
      idleTimeoutUs: 2_500_000,
    },
  }),
  specs: { transactions: transactionsSpec },
  labels: transactionLabels,
  scenes: { transactions: transactionsScene },
  limitations: [
    'A lost message stands for a broken connection. TCP would resend a single lost packet.',
    'A statement takes all its locks at once, so there are no deadlocks.',
  ],
  choices: { job: JOBS, level: LEVELS, fix: FIXES, retry: RETRIES },
  minimums: { maxAttempts: 1, timeoutUs: 10_000, idleTimeoutUs: 10_000 },
};
