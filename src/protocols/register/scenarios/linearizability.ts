/**
 * A register with two replicas: Alice writes at A, and Bob reads at B. Latencies are constant to make runs
 * predictable.
 */

import {
  bothWays,
  choice,
  constantLatency,
  defineScenario,
  invoke,
  latency,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
} from '#/engine/scenario/builders';

const replicaLinks = bothWays('A', 'B');

const clientLink = constantLatency(20 * ms);
const replicaLink = constantLatency(80 * ms);

export default defineScenario({
  protocol: 'register',
  name: 'linearizability',
  title: 'One value, two copies',
  summary:
    'Replicas A and B each keep a copy of one value, 0 at first. Alice writes 1 through A, which answers at once and then sends an update to B. Bob reads through B. The update takes 80 ms.',
  seed: 1,
  scene: 'lamp',
  playbackUsPerSecond: 28 * ms,
  nodes: [
    { id: 'alice', role: 'client', label: 'Alice' },
    { id: 'A', role: 'replica' },
    { id: 'B', role: 'replica' },
    { id: 'bob', role: 'client', label: 'Bob' },
  ],
  links: [link('alice', 'A', clientLink), link('A', 'B', replicaLink), link('B', 'bob', clientLink)],
  params: { peerTimeoutUs: 250_000, timeoutUs: 1_200_000 },
  workload: [
    { id: 'alice-writes', at: 10 * ms, node: 'alice', op: { f: 'write', value: 1 } },
    { id: 'bob-reads', at: 60 * ms, node: 'bob', op: { f: 'read' } },
  ],
  stop: { atUs: 3 * second },
  knobs: [
    slider('bob-start', 'Bob reads at', startOf('bob-reads'), range(0, 150, 5, 'ms'), {
      help: 'When Bob starts his read. Alice starts her write at 10 ms.',
      default: 60,
    }),
    slider('latency', 'Replication lag', latency(replicaLinks), range(20, 200, 10, 'ms'), {
      help: 'How long a message between A and B takes.',
      default: 80,
      healthy: 80,
    }),
    choice('reads', 'B answers from', param('policy'), {
      options: { available: 'Its copy', leader: 'A’s copy' },
      help: 'B can answer Bob from its own copy, or ask A, which has every write.',
      default: 'available',
    }),
    slider('lost', 'Messages lost', loss(replicaLinks), range(0, 100, 10, '%'), {
      help: 'Between the replicas.',
      default: 0,
    }),
  ],
  primaryKnobs: ['latency', 'bob-start', 'reads'],
  actions: [
    { id: 'read-b', label: 'Bob reads', command: invoke('bob', 'read') },
    { id: 'read-a', label: 'Alice reads', command: invoke('alice', 'read') },
    { id: 'write', label: 'Alice writes 2', command: invoke('alice', 'write', 2) },
  ],
  faultDefaults: { atUs: 25 * ms, downtimeUs: 50 * ms, delayUs: 40 * ms },
  explore: { depth: 60, states: 200_000, params: { timeoutUs: 0, peerTimeoutUs: 0, resendUs: 0 } },
});
