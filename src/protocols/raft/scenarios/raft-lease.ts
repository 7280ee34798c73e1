/**
 * Lease reads under clock drift. The leader S1 is partitioned away with Alice. Its lease expires before the
 * others elect a new leader, unless its clock is much slower than theirs.
 */

import { cut, invoke, ms, param, range, slider } from '#/engine/scenario/builders';
import { safetyProperties } from '../checks';
import { createLinks, knobs, partitionLinks } from '../scenario-builders';

const servers = ['S1', 'S2', 'S3'];

export default {
  protocol: 'raft',
  checks: safetyProperties,
  name: 'raft-lease',
  title: 'A lease on a clock that drifts',
  summary:
    'Three servers whose leader answers reads under a lease of 294 ms, by its own clock. After 900 ms S1, with Alice, is cut off from S2 and S3, with Bob. Bob writes 2; Alice reads on and on.',
  seed: 5,
  nodes: [
    { id: 'S1', role: 'server' },
    { id: 'S2', role: 'server' },
    { id: 'S3', role: 'server' },
    { id: 'alice', role: 'client' },
    { id: 'bob', role: 'client' },
  ],
  links: createLinks(servers, ['alice', 'bob']),
  params: {
    reads: 'lease',
    electionMinUs: 300_000,
    electionMaxUs: 400_000,
    retryUs: 50_000,
    timeoutUs: 400_000,
  },
  durable: { alice: { home: 'S1' }, bob: { home: 'S2' } },
  workload: [
    { at: 600 * ms, node: 'bob', op: { f: 'write', value: 1 } },
    { at: 910 * ms, node: 'bob', op: { f: 'write', value: 2 } },
    ...Array.from({ length: 28 }, (_, i) => ({
      at: 860 * ms + i * 30_000,
      node: 'alice',
      op: { f: 'read' },
    })),
  ],
  script: [{ at: 900 * ms, command: cut(partitionLinks(['S1', 'alice'], ['S2', 'S3'])) }],
  stop: { atUs: 2500 * ms },
  scene: 'cluster',
  playbackUsPerSecond: 16_000,
  knobs: [
    slider(
      'drift',
      'S1’s clock gains or loses',
      { clock: 'drift', node: 'S1' },
      range(-500_000, 500_000, 10_000, 'ppm'),
      {
        help: 'Clock drift in parts per million. The lease allows for 1 %, which is 10,000.',
        default: 0,
      },
    ),
    slider('drift-bound', 'The lease allows for', param('driftBoundPercent'), range(0, 50, 1, '%'), {
      default: 1,
    }),
    { ...knobs.reads, default: 'lease' },
    { ...knobs.electionMin, default: 300 },
    { ...knobs.electionMax, default: 400 },
  ],
  actions: [
    {
      id: 'slow',
      label: 'S1’s clock goes at half speed',
      command: { verb: 'clock', node: 'S1', driftPpm: -500_000 },
    },
    { id: 'read', label: 'Alice reads', command: invoke('alice', 'read') },
    { id: 'bob', label: 'Bob reads', command: invoke('bob', 'read') },
  ],
} as const;
