/** The topology and knobs shared by the register scenarios: three replicas, with Alice at A and Bob at B. */

import { bothWays, link } from '#/engine/scenario/builders';

const replicaLinks = [...bothWays('A', 'B'), ...bothWays('A', 'C'), ...bothWays('B', 'C')];

export const threeReplicas = {
  nodes: [
    { id: 'A', role: 'replica' },
    { id: 'B', role: 'replica' },
    { id: 'C', role: 'replica' },
    { id: 'alice', role: 'client', label: 'Alice' },
    { id: 'bob', role: 'client', label: 'Bob' },
  ],
  links: [link('alice', 'A'), link('bob', 'B'), link('A', 'B'), link('A', 'C'), link('B', 'C')],
  params: { peerTimeoutUs: 500_000 },
  explore: {
    depth: 60,
    states: 200_000,
    // No timeouts and no resends, so a call that is unanswered at the end stays unanswered.
    params: { timeoutUs: 0, peerTimeoutUs: 0, resendUs: 0 },
  },
};

export const knobs = {
  policy: {
    id: 'policy',
    label: 'Who may answer',
    bind: { param: 'policy' },
    kind: [
      { value: 'leader', label: 'one leader' },
      { value: 'majority', label: 'a majority' },
      { value: 'available', label: 'any replica' },
    ],
    default: 'leader',
  },
  latency: {
    id: 'latency',
    label: 'Latency between replicas',
    bind: { latency: 'uniform', links: replicaLinks, scale: 1000 },
    kind: { unit: 'ms', min: 2, max: 400, step: 2 },
    default: 80,
  },
  loss: {
    id: 'loss',
    label: 'Lost between replicas',
    bind: { rule: 'loss', links: replicaLinks, scale: 0.01 },
    kind: { unit: '%', min: 0, max: 100, step: 5 },
    default: 0,
    healthy: 0,
  },
  merge: {
    id: 'merge',
    label: 'Conflicting writes',
    help: 'If any replica may answer: what happens to values written on both sides.',
    bind: { param: 'merge' },
    kind: [
      { value: 'last writer wins', label: 'last writer wins' },
      { value: 'siblings', label: 'keep both' },
    ],
    default: 'last writer wins',
  },
  timeout: {
    id: 'timeout',
    label: 'Clients wait',
    bind: { param: 'timeoutUs', scale: 1000 },
    kind: { unit: 'ms', min: 20, max: 2000, step: 20 },
    default: 1200,
  },
};
