/** A register on three replicas with two clients and a selectable replication policy. */

import { invoke, ms, param, second, toggle } from '#/engine/scenario/builders';
import { knobs, threeReplicas } from '../three-replicas';

/** Ten alternating writes, one per second. The other client reads immediately, and both read after replication. */
const calls = Array.from({ length: 10 }, (_, i) => {
  const at = 100_000 + i * second;
  const [writer, reader] = i % 2 === 0 ? ['alice', 'bob'] : ['bob', 'alice'];
  return [
    { at, node: writer, op: { f: 'write', value: i + 1 } },
    { at: at + 30_000, node: reader, op: { f: 'read' } },
    { at: at + 450_000, node: reader, op: { f: 'read' } },
    { at: at + 600_000, node: writer, op: { f: 'read' } },
  ];
}).flat();

export default {
  name: 'register',
  title: 'A register on three replicas',
  term: 'Single-leader replication',
  summary:
    'Alice and Bob read and write one register, kept by the replicas A, B and C. Alice asks A, Bob asks B. The policy says who may answer: one leader, a majority, or any replica. Messages take 10 ms to a client, 40 to 120 between replicas.',
  protocol: 'register',
  seed: 5,
  scene: 'triangle',
  ...threeReplicas,
  workload: calls,
  stop: { atUs: 30 * second },
  playbackUsPerSecond: 100_000,
  knobs: [
    knobs.policy,
    toggle('follower-reads', 'Followers answer reads', param('followerReads'), {
      help: 'Under a leader: a follower answers a read from its own copy, which may be behind.',
      default: true,
    }),
    knobs.latency,
    knobs.loss,
    toggle('write-back', 'Reads write back', param('writeBack'), {
      help: 'Under a majority: a read makes sure that a majority holds what it found, before it answers.',
      default: true,
    }),
    knobs.merge,
    knobs.timeout,
  ],
  actions: [
    { id: 'write', label: 'Alice writes 99', command: invoke('alice', 'write', 99) },
    { id: 'read', label: 'Bob reads', command: invoke('bob', 'read') },
  ],
  faultDefaults: { atUs: 2 * second, downtimeUs: 2 * second, delayUs: 400 * ms },
  explore: {
    ...threeReplicas.explore,
    workload: [
      { at: 0, node: 'alice', op: { f: 'write', value: 1 } },
      { at: 0, node: 'bob', op: { f: 'read' } },
      { at: 1, node: 'bob', op: { f: 'read' } },
    ],
  },
} as const;
