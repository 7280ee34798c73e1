/** Helpers shared by the Raft scenarios: links, initial disks and knobs. */

import { bothWays, link } from '#/engine/scenario/builders';

/** Returns the directed links between two groups of nodes. */
export const partitionLinks = (group: readonly string[], others: readonly string[]) =>
  group.flatMap((a) => others.flatMap((b) => bothWays(a, b)));

const latency = { profile: 'uniform', minUs: 10_000, maxUs: 15_000 } as const;

/** Links every pair of servers, and every client to every server. */
export const createLinks = (servers: readonly string[], clients: readonly string[]) => [
  ...servers.flatMap((a, i) => servers.slice(i + 1).map((b) => link(a, b, { latency }))),
  ...clients.flatMap((a) => servers.map((b) => link(a, b, { latency }))),
];

const getDirectedLinks = (servers: readonly string[]) =>
  servers.flatMap((a, i) => servers.slice(i + 1).flatMap((b) => bothWays(a, b)));

/** Creates a preloaded write entry that belongs to no client. */
const createEntry = (index: number, term: number, value: string) => ({
  index,
  term,
  f: 'write',
  value,
  call: '',
});

/** Creates a log from the terms of its entries, as in the figures of the Raft paper. */
export const createLog = (...terms: number[]) =>
  terms.map((term, i) => createEntry(i + 1, term, `${term}.${i + 1}`));

/** Creates a server's initial disk. */
export const createDisk = (currentTerm: number, votedFor: string, ...terms: number[]) => ({
  'term and vote': { currentTerm, votedFor },
  log: createLog(...terms),
});

/** Knobs shared by several scenarios. */
export const knobs = {
  electionMin: {
    id: 'election-min',
    label: 'Election timeout, at least',
    bind: { param: 'electionMinUs', scale: 1000 },
    kind: { unit: 'ms', min: 20, max: 1000, step: 10 },
    default: 150,
  },
  electionMax: {
    id: 'election-max',
    label: 'Election timeout, at most',
    help: 'Each server picks a random timeout in this range, and a narrow range splits the votes. If this is below “at least”, all use that value.',
    bind: { param: 'electionMaxUs', scale: 1000 },
    kind: { unit: 'ms', min: 20, max: 1000, step: 10 },
    default: 300,
  },
  heartbeat: {
    id: 'heartbeat',
    label: 'Heartbeat every',
    bind: { param: 'heartbeatUs', scale: 1000 },
    kind: { unit: 'ms', min: 10, max: 500, step: 10 },
    default: 50,
  },
  preVote: {
    id: 'pre-vote',
    label: 'Pre-Vote',
    help: 'A server checks that it could win before it starts an election, so a rejoining server does not depose the leader.',
    bind: { param: 'preVote' },
    kind: 'switch' as const,
    default: false,
  },
  checkQuorum: {
    id: 'check-quorum',
    label: 'CheckQuorum',
    help: 'A leader steps down if no majority has answered it for one election timeout.',
    bind: { param: 'checkQuorum' },
    kind: 'switch' as const,
    default: false,
  },
  reads: {
    id: 'reads',
    label: 'The leader answers reads',
    bind: { param: 'reads' },
    kind: [
      { value: 'read index', label: 'after a round of heartbeats' },
      { value: 'lease', label: 'under a lease' },
      { value: 'log', label: 'through the log' },
    ],
    default: 'read index',
  },
  latency: (servers: readonly string[]) => ({
    id: 'latency',
    label: 'Latency between servers',
    bind: { latency: 'uniform', links: getDirectedLinks(servers), scale: 1000 },
    kind: { unit: 'ms', min: 1, max: 200, step: 1 },
    default: 12,
  }),
  loss: (servers: readonly string[]) => ({
    id: 'loss',
    label: 'Lost between servers',
    bind: { rule: 'loss', links: getDirectedLinks(servers), scale: 0.01 },
    kind: { unit: '%', min: 0, max: 100, step: 5 },
    default: 0,
    healthy: 0,
  }),
};
