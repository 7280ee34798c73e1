/**
 * Retrying clients and a service with workers and a queue. Shows how load causes queueing, and how retries
 * add load.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { LAYOUTS } from '#/engine/policies/bulkhead';
import { QUEUE_ORDERS } from '#/engine/policies/pool';
import { BACKOFF_KINDS } from '#/engine/policies/retry';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { client } from './client';
import { dependency } from './dependency';
import { serviceLabels } from './labels';
import { phones, SCORE_TIMER, SILENCE_TIMER, scoreService } from './live-scores';
import { liveScoresSpec } from './live-scores-spec';
import { createServiceMeter } from './meter';
import { DEFAULT_PARAMS, type ServiceParams } from './params';
import { bulkheadScene } from './scenes/bulkhead';
import { createLiveScoresScene } from './scenes/live-scores';
import { paymentsScene } from './scenes/payments';
import { reconnectScene } from './scenes/reconnect';
import { server } from './server';
import { bulkheadSpec, callsSpec, paymentsSpec, reconnectSpec } from './spec';
import type { ServiceDisk, ServiceMessages } from './types';
import { ARRIVAL_MODES, DISTRIBUTIONS, isPollTimer } from './workload';

export const service: ProtocolModule = {
  protocol: defineProtocol<ServiceMessages, ServiceParams, ServiceDisk>({
    name: 'service',
    roles: { client, service: server, dependency, phones, 'score-service': scoreService },
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow', 'clock'],
    params: DEFAULT_PARAMS,
  }),
  specs: {
    calls: callsSpec,
    payments: paymentsSpec,
    reconnect: reconnectSpec,
    bulkhead: bulkheadSpec,
    'live-scores': liveScoresSpec,
  },
  isRoutine: ({ kind }) => kind === 'score',
  isRoutineTimer: (name) => isPollTimer(name) || name === SCORE_TIMER || name === SILENCE_TIMER,
  meter: createServiceMeter,
  labels: serviceLabels,
  clientRole: 'client',
  scenes: {
    payments: paymentsScene,
    reconnect: reconnectScene,
    bulkhead: bulkheadScene,
    'live-scores': createLiveScoresScene(1),
    'live-scores-fast': createLiveScoresScene(9),
  },
  limitations: [
    'There is one service, with no balancer before it.',
    'Rejecting a request costs nothing, and a service that starts is as quick as one that has run for long.',
    'The network has no queues of its own: all waiting is for workers.',
  ],
  choices: {
    arrivals: ARRIVAL_MODES,
    backoff: BACKOFF_KINDS,
    layout: LAYOUTS,
    order: QUEUE_ORDERS,
    workDistribution: DISTRIBUTIONS,
  },
};
