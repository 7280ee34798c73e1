/**
 * Figure 7 of the Raft paper: the possible follower logs when a leader is elected in term 8. A follower may be
 * missing entries (a, b), have extra uncommitted entries (c, d), or both (e, f).
 */

import { second } from '#/engine/scenario/builders';
import { safetyProperties } from '../checks';
import { createDisk, createLinks, knobs } from '../scenario-builders';

const followers = ['a', 'b', 'c', 'd', 'e', 'f'];
const servers = ['leader', ...followers];

export default {
  protocol: 'raft',
  checks: safetyProperties,
  name: 'raft-figure-7',
  title: 'What may be in a follower’s log',
  summary:
    'Seven servers with the logs of Figure 7. The one called leader is elected in term 8, by a, b, e and f. It finds where each follower’s log parts from its own, and overwrites what follows.',
  seed: 5,
  nodes: [
    { id: 'leader', role: 'server' },
    { id: 'a', role: 'server' },
    { id: 'b', role: 'server' },
    { id: 'c', role: 'server' },
    { id: 'd', role: 'server' },
    { id: 'e', role: 'server' },
    { id: 'f', role: 'server' },
  ],
  links: createLinks(servers, []),
  params: { electionMinUs: 150_000, electionMaxUs: 400_000 },
  durable: {
    leader: createDisk(7, '', 1, 1, 1, 4, 4, 5, 5, 6, 6, 6),
    a: createDisk(7, '', 1, 1, 1, 4, 4, 5, 5, 6, 6),
    b: createDisk(7, '', 1, 1, 1, 4),
    c: createDisk(7, '', 1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6),
    d: createDisk(7, 'd', 1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7),
    e: createDisk(7, '', 1, 1, 1, 4, 4, 4, 4),
    f: createDisk(7, '', 1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3),
  },
  stop: { atUs: second },
  scene: 'cluster',
  playbackUsPerSecond: 16_000,
  knobs: [knobs.latency(servers), knobs.heartbeat],
  actions: [],
} as const;
