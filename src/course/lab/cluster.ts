/** The Lab's clusters, which come in several sizes and take the learner's own requests. */

import type { Micros } from '#/engine/sim';

export interface Cluster {
  /** The scenario's name without its size. */
  readonly system: string;
  readonly size: number;
  readonly clientRole: string;
  /** The operation that takes a value. */
  readonly update: 'write' | 'propose';
  readonly canRead: boolean;
  /** How long a run goes on after the learner's last change. The scenario's own limit is the fuzzer's. */
  readonly settleUs: Micros;
}

const SYSTEMS: Readonly<Record<string, Omit<Cluster, 'system' | 'size'>>> = {
  raft: { clientRole: 'client', update: 'write', canRead: true, settleUs: 1_200_000 },
  paxos: { clientRole: 'proposer', update: 'propose', canRead: false, settleUs: 3_000_000 },
  quorum: { clientRole: 'client', update: 'write', canRead: true, settleUs: 3_000_000 },
};

/** Parses a scenario's name such as `raft-5`. Returns null for any scenario that is no cluster. */
export function findCluster(scenarioName: string): Cluster | null {
  const [, system = '', size] = /^([a-z]+)-(\d)$/.exec(scenarioName) ?? [];
  const cluster = Object.hasOwn(SYSTEMS, system) && SYSTEMS[system];
  return cluster ? { ...cluster, system, size: Number(size) } : null;
}
