/**
 * Single-server membership changes (thesis, §4.1). The latest configuration in the log applies, committed or
 * not, and each change adds or removes one server, so old and new majorities overlap. A leader starts a
 * change only after committing the previous one and an entry of its own term. Without the second rule, two
 * leaders can make conflicting changes (Ongaro, raft-dev, 10 July 2015).
 */

import type { NodeId } from '#/engine/sim';
import { MEMBERS } from './disk';
import { getEntries, getLastIndex, getSnapshot, getSnapshotIndex, getTermAt } from './log';
import { hasMutation } from './mutants';
import { getMembers, initProgress, isMember, type ServerState } from './state';
import { becomeFollower } from './term-and-timers';
import type { RaftContext } from './types';

/** Recomputes the configuration after the log has changed. */
export function refreshMembers(ctx: RaftContext, state: ServerState): void {
  const snapshot = getSnapshot(ctx);
  const members = ctx.durable(MEMBERS);
  const disk = { log: getEntries(ctx), ...(snapshot && { snapshot }), ...(members && { members }) };
  state.members = getMembers(disk, ctx.nodes('server'));
  if (state.role !== 'leader') return;
  for (const member of state.members) {
    if (member === ctx.self || state.nextIndex[member] !== undefined) continue;
    initProgress(state, member, getLastIndex(ctx));
  }
}

/** Returns the configuration after adding or removing `server`, or the reason for rejecting the change. */
export function planMembershipChange(
  ctx: RaftContext,
  state: ServerState,
  operation: string,
  server: unknown,
): { readonly members: readonly string[] } | { readonly reason: string } {
  const { members } = state;
  if (!ctx.nodes('server').includes(server as NodeId)) return { reason: 'there is no such server' };
  const serverId = server as string;
  if (members.includes(serverId) === (operation === 'add')) {
    return { reason: operation === 'add' ? 'it is a member already' : 'it is no member' };
  }
  const snapshotIndex = getSnapshotIndex(ctx);
  const hasPendingChange = getEntries(ctx).some(
    (e) => e.f === 'members' && e.index > state.commitIndex && e.index > snapshotIndex,
  );
  if (hasPendingChange) return { reason: 'another change is not yet committed' };
  const hasCommittedInTerm = getTermAt(ctx, state.commitIndex) === state.currentTerm;
  if (!hasCommittedInTerm && !hasMutation(ctx, 'reconfigures-before-commit')) {
    return { reason: 'the leader has not yet committed an entry of its term' };
  }
  if (operation === 'add') return { members: [...members, serverId].sort() };
  return members.length === 1
    ? { reason: 'it is the only member' }
    : { members: members.filter((m) => m !== serverId) };
}

/** "A leader that is removed from the configuration steps down once the Cnew entry is committed" (thesis, §4.2.2). */
export function stepDownIfRemoved(ctx: RaftContext, state: ServerState): void {
  if (isMember(ctx, state)) return;
  const hasPendingChange = getEntries(ctx).some((e) => e.f === 'members' && e.index > state.commitIndex);
  if (hasPendingChange) return;
  state.leader = '';
  becomeFollower(ctx, state);
}
