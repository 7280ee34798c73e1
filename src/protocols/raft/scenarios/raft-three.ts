/** The smallest cluster that tolerates a crash, with bounds small enough for exhaustive model checking. */

import { invoke, ms, second } from '#/engine/scenario/builders';
import { safetyProperties } from '../checks';
import { createLinks, knobs } from '../scenario-builders';

const servers = ['S1', 'S2', 'S3'];

export default {
  protocol: 'raft',
  checks: safetyProperties,
  scene: 'cluster',
  playbackUsPerSecond: 16_000,
  name: 'raft-three',
  title: 'Raft on three servers',
  summary:
    'Three servers keep one register; Alice writes and reads it. Messages take 10 to 15 ms. Small enough for every schedule of one election and one write to be tried.',
  seed: 5,
  nodes: [
    { id: 'S1', role: 'server' },
    { id: 'S2', role: 'server' },
    { id: 'S3', role: 'server' },
    { id: 'alice', role: 'client' },
  ],
  links: createLinks(servers, ['alice']),
  durable: { alice: { home: 'S1' } },
  workload: [
    { at: 300 * ms, node: 'alice', op: { f: 'write', value: 1 } },
    { at: 600 * ms, node: 'alice', op: { f: 'read' } },
    { at: 900 * ms, node: 'alice', op: { f: 'cas', value: [1, 2] } },
    { at: 1200 * ms, node: 'alice', op: { f: 'read' } },
  ],
  stop: { atUs: 3 * second },
  knobs: [
    knobs.electionMin,
    knobs.electionMax,
    knobs.heartbeat,
    knobs.latency(servers),
    knobs.loss(servers),
    knobs.preVote,
    knobs.reads,
  ],
  actions: [{ id: 'read', label: 'Alice reads', command: invoke('alice', 'read') }],
  explore: {
    depth: 60,
    states: 200_000,
    workload: [{ at: 0, node: 'alice', op: { f: 'write', value: 1 } }],
    // One election and no retransmission, so lost messages and unanswered calls are final.
    params: {
      electionMinUs: 150_000,
      electionMaxUs: 150_000,
      heartbeatUs: 0,
      retryUs: 0,
      timeoutUs: 0,
      maxTerm: 1,
    },
  },
} as const;
