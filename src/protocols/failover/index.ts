/** Single-leader replication with failover: a shop, a primary database and its replicas. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { database, RESEND_TIMER } from './database';
import { failoverLabels } from './labels';
import { failoverScene } from './scene';
import { shop } from './shop';
import { failoverSpec } from './spec';
import { type FailoverDisk, type FailoverMessages, type FailoverParams, PROMOTION_POLICIES } from './types';

export const failover: ProtocolModule = {
  protocol: defineProtocol<FailoverMessages, FailoverParams, FailoverDisk>({
    name: 'failover',
    roles: { shop, database },
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow'],
    params: {
      ordersPerSecond: 10,
      lagUs: 300_000,
      replicasToWaitFor: 0,
      promotion: 'most up to date',
      needsAllReplicas: false,
      replyTimeoutUs: 250_000,
    },
    // A real failover manager keeps its state in a consensus store, and order IDs come from the customers.
    configKeys: ['primary', 'probe round', 'orders placed'],
  }),
  labels: failoverLabels,
  scenes: { failover: failoverScene },
  specs: { orders: failoverSpec },
  // A primary never gives up on a replica that is down.
  isRoutineTimer: (name) => name.startsWith(RESEND_TIMER),
  limitations: [
    'The shop is the only client, and also manages the failover.',
    'The replication lag is constant, and the last replica has twice as much.',
    'A replaced primary discards its conflicting orders without keeping a copy.',
  ],
  choices: { promotion: PROMOTION_POLICIES },
  minimums: { ordersPerSecond: 1 },
};
