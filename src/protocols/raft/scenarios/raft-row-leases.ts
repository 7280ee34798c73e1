/**
 * Lease reads on three servers connected in a line (S1–S2–S3), with a drift bound of 50%. To prevent stale
 * reads, S2 must refuse to vote for S3 until S1's lease has expired.
 */

import { cut, ms, pause, resume } from '#/engine/scenario/builders';
import { createLog } from '../scenario-builders';
import { connectNeighbours, createCall, createSmallScenario } from '../small-scenario';

const createNoOpDisk = (entryCount: number) => ({
  'term and vote': { currentTerm: 1, votedFor: '' },
  log: createLog(...new Array<number>(entryCount).fill(1)).map((entry) => ({
    ...entry,
    f: 'no-op',
    value: null,
  })),
});

const baseScenario = createSmallScenario({
  name: 'raft-row-leases',
  title: 'Three servers in a row, with leases',
  summary:
    'S1 answers reads under a lease, which allows for clocks that are 50 % too fast or too slow. Alice asks S1 for the value over and over, Bob asks S2 or S3 to change it; after 700 ms nobody hears S1 any more. What S2 answers S1 takes 20 to 120 ms, everything else 2 to 4 ms.',
  seed: 5,
  servers: ['S1', 'S2', 'S3'],
  clients: ['alice', 'bob'],
  connections: [...connectNeighbours('S1', 'S2', 'S3'), ['alice', 'S1'], ['bob', 'S2'], ['bob', 'S3']],
  latency: { profile: 'uniform', minUs: 2_000, maxUs: 4_000 },
  params: {
    reads: 'lease',
    electionMinUs: 300_000,
    electionMaxUs: 600_000,
    driftBoundPercent: 50,
    timeoutUs: 25_000,
  },
  // S2 lacks an entry and S3 is paused at first, so S1 is elected.
  durable: {
    S1: createNoOpDisk(2),
    S2: createNoOpDisk(1),
    S3: createNoOpDisk(2),
    alice: { home: 'S1' },
    bob: { home: 'S2' },
  },
  workload: Array.from({ length: 16 }, (_, i) => [
    createCall(660 + 30 * i, 'alice', 'read'),
    createCall(810 + 30 * i, 'bob', 'write', i + 1),
  ]).flat(),
  script: [
    { at: 0, command: pause('S3') },
    { at: 600 * ms, command: resume('S3') },
    { at: 700 * ms, command: cut([{ from: 'S1', to: 'S2' }]) },
  ],
  explore: { maxTerm: 2 },
});

const slowRules = { latency: { profile: 'uniform', minUs: 20_000, maxUs: 120_000 } };

export default {
  ...baseScenario,
  links: baseScenario.links.map((link) =>
    link.between.join() === 'S1,S2' ? { ...link, back: { ...link.rules, ...slowRules } } : link,
  ),
} as const;
