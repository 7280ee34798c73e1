/** Majorities of the current configuration. */

import { hasMutation } from './mutants';
import { isMember, type ServerState } from './state';
import type { RaftContext } from './types';

/** Returns the cluster size. The `counts-reachable` mutant counts only the servers that responded recently. */
const getVoterCount = (ctx: RaftContext, state: ServerState): number =>
  hasMutation(ctx, 'counts-reachable') && state.role === 'leader'
    ? state.reachableCount
    : state.members.length;

export const isMajority = (ctx: RaftContext, state: ServerState, count: number): boolean =>
  2 * count > getVoterCount(ctx, state);

/** Counts the servers that are in the current configuration. */
export const countMembers = (state: ServerState, servers: readonly string[]): number =>
  servers.filter((server) => state.members.includes(server)).length;

/** Returns the highest value that a majority of the members has reached. */
export function getQuorumValue(
  ctx: RaftContext,
  state: ServerState,
  getValue: (member: string) => number,
): number {
  const values = state.members.map(getValue);
  // Insertion sort, descending: clusters are small.
  for (let n = 1; n < values.length; n++) {
    const value = values[n] as number;
    let i = n;
    for (; i > 0 && (values[i - 1] as number) < value; i--) values[i] = values[i - 1] as number;
    values[i] = value;
  }
  return values[Math.floor(getVoterCount(ctx, state) / 2)] ?? 0;
}

/** For the `counts-reachable` mutant: records that a peer has responded. */
export function markReachable(ctx: RaftContext, state: ServerState, from: string): void {
  if (!hasMutation(ctx, 'counts-reachable') || state.recentPeers.includes(from)) return;
  state.recentPeers = [...state.recentPeers, from].sort();
}

/** For the `counts-reachable` mutant: counts the peers that responded since the last call. */
export function recountReachable(ctx: RaftContext, state: ServerState): void {
  if (!hasMutation(ctx, 'counts-reachable')) return;
  state.reachableCount = countMembers(state, state.recentPeers) + (isMember(ctx, state) ? 1 : 0);
  state.recentPeers = [];
}
