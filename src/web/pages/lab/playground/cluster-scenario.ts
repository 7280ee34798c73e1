/** Scenarios that come in several cluster sizes, and take the user's own requests. */

import type { NodeId } from '#/engine/sim';
import type { Player } from '#/web/player';

export interface ClusterScenario {
  /** The scenario's name without its size. */
  readonly system: keyof typeof SYSTEMS;
  readonly size: string;
  readonly clientRole: string;
  /** The operation that takes a value. */
  readonly update: 'write' | 'propose';
  readonly canRead: boolean;
}

const SYSTEMS = {
  raft: { clientRole: 'client', update: 'write', canRead: true },
  paxos: { clientRole: 'proposer', update: 'propose', canRead: false },
  quorum: { clientRole: 'client', update: 'write', canRead: true },
} as const;

/** Longer values don't fit in log cells, message labels and result sentences. */
export const MAX_VALUE_LENGTH = 8;

/** Parses a scenario name such as `raft-5`. Returns null for scenarios that are not clusters. */
export function findClusterScenario(scenarioName: string): ClusterScenario | null {
  const [, name = '', size = ''] = /^([a-z]+)-(\d)$/.exec(scenarioName) ?? [];
  if (!Object.hasOwn(SYSTEMS, name)) return null;
  const system = name as ClusterScenario['system'];
  return { system, size, ...SYSTEMS[system] };
}

/**
 * Sends a request at the playhead and plays on.
 * @returns Why the request cannot be sent, or null.
 */
export function sendRequest(player: Player, node: NodeId, op: { f: string; value?: string }): string | null {
  const rejection = player.dispatch({ verb: 'invoke', node, op });
  if (rejection === null) player.playAfterChange();
  return rejection;
}
