/**
 * Duplicated and reordered messages, on three servers connected in a line (S1–S2–S3). The links from the
 * client to S1 and from S1 to S2 are affected.
 */

import { ms, pause, resume } from '#/engine/scenario/builders';
import { connectNeighbours, createCall, createSmallScenario } from '../small-scenario';

const unreliableLinks = [
  ['alice', 'S1'],
  ['S1', 'S2'],
] as const;

export default createSmallScenario({
  name: 'raft-row-copies',
  title: 'Messages that come twice, and late',
  summary:
    'Three servers in a row, and Alice asks S1. What Alice sends to S1, and S1 to S2, takes 5 to 80 ms, and one message in four comes twice. S3 sleeps for 900 ms.',
  seed: 5,
  servers: ['S1', 'S2', 'S3'],
  clients: ['alice'],
  connections: [...connectNeighbours('S1', 'S2', 'S3'), ['alice', 'S1']],
  rules: {
    between: unreliableLinks,
    rules: { latency: { profile: 'uniform', minUs: 5_000, maxUs: 80_000 }, duplicate: 0.25 },
  },
  params: { timeoutUs: 300_000 },
  durable: { alice: { home: 'S1' } },
  workload: [300, 450, 600, 750, 900, 1050].map((at, i) => {
    if (i % 3 === 0) return createCall(at, 'alice', 'cas', [0, i + 1]);
    if (i % 3 === 1) return createCall(at, 'alice', 'read');
    return createCall(at, 'alice', 'write', i + 1);
  }),
  // S3 is paused at first, so that S1 has time to become leader.
  script: [
    { at: 0, command: pause('S3') },
    { at: 900 * ms, command: resume('S3') },
  ],
  explore: { maxTerm: 2, maxDuplicated: 1 },
});
