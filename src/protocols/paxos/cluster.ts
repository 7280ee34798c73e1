import { bothWays, latency, link, loss, ms, range, second, slider } from '#/engine/scenario/builders';
import { type ClusterSize, createCluster } from '#/engine/scenario/builders/cluster';

/** Creates a Paxos cluster with one proposal. */
export function createPaxosCluster(size: ClusterSize) {
  const { nodes, servers, clients } = createCluster(size, 'acceptor', 'proposer');
  const allLinks = clients.flatMap((client) => bothWays(client, ...servers));
  return {
    protocol: 'paxos',
    name: `paxos-${size}`,
    title: `Paxos with ${size} acceptors`,
    summary: `Alice and Bob are proposers. A value is chosen once ${(size + 1) / 2} of the ${size} acceptors accept it in the same ballot, and then it never changes. Alice proposes “pizza”.`,
    seed: 34,
    nodes,
    links: clients.flatMap((client) => servers.map((server) => link(client, server))),
    // Without a random backoff, two proposers can outbid each other for ever.
    params: { backoffUs: 500 * ms, proposesAgain: true },
    workload: [{ at: 0, node: 'alice', op: { f: 'propose', value: 'pizza' } }],
    playbackUsPerSecond: 80 * ms,
    stop: { atUs: 30 * second },
    knobs: [
      slider('loss', 'Messages lost', loss(allLinks), range(0, 100, 5, '%'), { default: 0 }),
      slider('latency', 'Network delay', latency(allLinks), range(5, 200, 5, 'ms'), { default: 50 }),
    ],
    actions: [],
    faultDefaults: { atUs: 120 * ms, downtimeUs: 200 * ms, delayUs: 500 * ms },
    spec: 'value',
    scene: `cluster-${size}`,
  };
}
