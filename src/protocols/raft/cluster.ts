import { ms, second } from '#/engine/scenario/builders';
import { type ClusterSize, createCluster } from '#/engine/scenario/builders/cluster';
import { safetyProperties } from './checks';
import { createLinks, knobs } from './scenario-builders';

/** Creates a Raft cluster with one write and one read. */
export function createRaftCluster(size: ClusterSize) {
  const { nodes, servers, clients } = createCluster(size, 'server', 'client');
  return {
    protocol: 'raft',
    name: `raft-${size}`,
    title: `Raft with ${size} servers`,
    summary: `${size} servers keep one value. They elect a leader, which answers a write once ${(size + 1) / 2} servers store it. Each box is a log entry, with its term. Alice writes “pizza”, then Bob reads.`,
    seed: 80,
    nodes,
    links: createLinks(servers, clients),
    workload: [
      { at: 400 * ms, node: 'alice', op: { f: 'write', value: 'pizza' } },
      { at: 600 * ms, node: 'bob', op: { f: 'read' } },
    ],
    // Part of the scenario's hash, which shared links carry.
    params: { snapshotEvery: 100 },
    scene: 'cluster',
    playbackUsPerSecond: 20 * ms,
    stop: { atUs: 10 * second },
    knobs: [
      knobs.loss(servers),
      knobs.latency(servers),
      knobs.electionMin,
      knobs.electionMax,
      knobs.heartbeat,
      knobs.preVote,
      knobs.checkQuorum,
      knobs.reads,
    ],
    actions: [],
    faultDefaults: { atUs: 500 * ms, downtimeUs: 500 * ms, delayUs: 200 * ms },
    checks: [...safetyProperties, 'linearizable'],
  };
}
