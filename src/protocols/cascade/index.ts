/**
 * Users call a chain of tiers. Shows how a slow database overloads every tier above it, and how the overload
 * can outlast its cause.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { QUEUE_ORDERS } from '#/engine/policies/pool';
import { BACKOFF_KINDS } from '#/engine/policies/retry';
import { defineProtocol, NETWORK_VERBS } from '#/engine/sim';
import { ARRIVAL_MODES, DISTRIBUTIONS, isPollTimer } from '../service/workload';
import { client } from './client';
import { deadlinesScene } from './deadlines-scene';
import { cascadeLabels } from './labels';
import { createCascadeMeter } from './meter';
import { createChainScene } from './scene';
import { goodputSpec, utilizationSpec } from './spec';
import { tier } from './tier';
import { type CascadeMessages, type CascadeParams, DEFAULT_PARAMS } from './types';

export const cascade: ProtocolModule = {
  protocol: defineProtocol<CascadeMessages, CascadeParams>({
    name: 'cascade',
    roles: { client, tier },
    assumes: [...NETWORK_VERBS, 'crash', 'restart', 'pause', 'resume', 'slow', 'clock'],
    params: DEFAULT_PARAMS,
  }),
  specs: { goodput: goodputSpec, utilization: utilizationSpec },
  isRoutineTimer: isPollTimer,
  meter: createCascadeMeter,
  labels: cascadeLabels,
  clientRole: 'client',
  scenes: { chain: createChainScene(8), 'light-chain': createChainScene(3), deadlines: deadlinesScene },
  limitations: [
    'Each tier calls one other: no fan-out, no replicas, no balancer between them.',
    'There are no caches, and rejecting a request costs nothing.',
    'Work that has begun goes on when its caller has given up: nothing cancels it.',
    'The workers of a tier share no processor and no memory: each is as quick alone as beside others.',
  ],
  minimums: { databaseWorkUs: 1_000 },
  maximums: { callsPerSecond: 400 },
  choices: {
    arrivals: ARRIVAL_MODES,
    backoff: BACKOFF_KINDS,
    order: QUEUE_ORDERS,
    workDistribution: DISTRIBUTIONS,
  },
};
