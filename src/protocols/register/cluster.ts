import { bothWays, latency, link, loss, ms, param, range, second, slider } from '#/engine/scenario/builders';
import { type ClusterSize, createCluster } from '#/engine/scenario/builders/cluster';
import { knobs } from './three-replicas';

/** Creates a majority-quorum register with one write and one read. */
export function createQuorumCluster(size: ClusterSize) {
  const { nodes, servers } = createCluster(size, 'replica', 'client');
  const pairs = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => [a, b] as const));
  const replicaLinks = pairs.flatMap(([a, b]) => bothWays(a, b));
  return {
    name: `quorum-${size}`,
    title: `A quorum register with ${size} replicas`,
    summary: `${size} replicas keep one value, without a leader. Every read and write needs answers from ${(size + 1) / 2} of them. Alice writes “pizza” through S${size}, then Bob reads through S2.`,
    protocol: 'register',
    seed: 5,
    scene: `ring-${size}`,
    nodes,
    links: [link('alice', `S${size}`), link('bob', 'S2'), ...pairs.map(([a, b]) => link(a, b))],
    params: { policy: 'majority' },
    workload: [
      { at: 0, node: 'alice', op: { f: 'write', value: 'pizza' } },
      { at: 250 * ms, node: 'bob', op: { f: 'read' } },
    ],
    playbackUsPerSecond: 40 * ms,
    stop: { atUs: 30 * second },
    knobs: [
      slider('loss', 'Messages lost', loss(replicaLinks), range(0, 100, 5, '%'), { default: 0 }),
      slider('latency', 'Replica delay', latency(replicaLinks), range(5, 400, 5, 'ms'), { default: 40 }),
      slider('quorum-timeout', 'Quorum timeout', param('peerTimeoutUs'), range(50, 1000, 50, 'ms'), {
        help: 'How long a replica waits for a majority before it gives up.',
        default: 500,
      }),
      knobs.timeout,
    ],
    actions: [],
    faultDefaults: { atUs: 30 * ms, downtimeUs: 300 * ms, delayUs: 400 * ms },
    checks: ['linearizable'],
  };
}
