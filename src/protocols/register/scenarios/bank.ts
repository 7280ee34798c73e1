/**
 * Two cash machines share an account on three replicas. B is listed first and therefore leads, so cutting A
 * off leaves the leader with the majority.
 */

import { invoke, ms, second } from '#/engine/scenario/builders';
import { knobs, threeReplicas } from '../three-replicas';

/** Withdraws 60 if the balance is 100. */
const withdrawal = { f: 'cas', value: [100, 40] };
/** Deposits 60 if the balance is 40. */
const deposit = { f: 'cas', value: [40, 100] };

export default {
  name: 'bank',
  title: 'A replicated bank account',
  summary:
    'An account of 100 is kept by the replicas A, B and C. Alice stands at a cash machine that asks A, Bob at one that asks B. Each takes 60 out if 100 are there. Messages take 10 ms to a machine, 40 to 120 between replicas.',
  protocol: 'bank',
  seed: 5,
  scene: 'account',
  ...threeReplicas,
  nodes: [
    ...threeReplicas.nodes.filter((node) => node.id === 'B'),
    ...threeReplicas.nodes.filter((node) => node.id !== 'B'),
  ],
  workload: [
    { at: 100 * ms, node: 'alice', op: { f: 'read' } },
    { at: 100 * ms, node: 'bob', op: { f: 'read' } },
    { at: 600 * ms, node: 'alice', op: withdrawal },
    { at: 900 * ms, node: 'bob', op: withdrawal },
    { at: 1600 * ms, node: 'alice', op: { f: 'read' } },
    { at: 1600 * ms, node: 'bob', op: { f: 'read' } },
  ],
  stop: { atUs: 20 * second },
  playbackUsPerSecond: 60_000,
  knobs: [{ ...knobs.policy, default: 'available' }, knobs.latency, knobs.loss, knobs.merge, knobs.timeout],
  actions: [
    { id: 'alice', label: 'Alice takes 60', command: { verb: 'invoke', node: 'alice', op: withdrawal } },
    { id: 'bob', label: 'Bob takes 60', command: { verb: 'invoke', node: 'bob', op: withdrawal } },
    { id: 'pay-in', label: 'Bob pays 60 in', command: { verb: 'invoke', node: 'bob', op: deposit } },
    { id: 'read', label: 'Alice reads', command: invoke('alice', 'read') },
  ],
  faultDefaults: { atUs: 500 * ms, downtimeUs: second, delayUs: 400 * ms },
  explore: {
    ...threeReplicas.explore,
    workload: [
      { at: 0, node: 'alice', op: withdrawal },
      { at: 0, node: 'bob', op: withdrawal },
    ],
  },
} as const;
