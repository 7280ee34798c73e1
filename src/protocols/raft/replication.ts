/**
 * Log replication (§5.3, §7). A follower appends entries that pass the consistency check. Otherwise it
 * reports the conflict, and the leader backs up one term at a time.
 */

import type { NodeId } from '#/engine/sim';
import { markActive } from './check-quorum';
import { advanceCommit, commitTo } from './commit';
import { getEntriesAfterSnapshot, LOG, SNAPSHOT } from './disk';
import { ackRound, recordLeaderContact } from './lease';
import {
  appendEntry,
  getEntries,
  getEntryAt,
  getLastIndex,
  getSnapshotIndex,
  getTermAt,
  truncateFrom,
} from './log';
import { refreshMembers } from './membership';
import { hasMutation } from './mutants';
import { flushReads } from './read-index';
import { hasInflight, replicate } from './send-entries';
import type { ServerState } from './state';
import { copyStateMachine } from './state-machine';
import { becomeFollower, persistTermAndVote, resetElectionTimer } from './term-and-timers';
import type { AppendEntries, AppendEntriesReply, RaftContext, RaftMessage, Snapshot } from './types';

/** Recognizes the sender of an AppendEntries or InstallSnapshot as leader of the current term. */
function acceptLeader(ctx: RaftContext, state: ServerState, leader: string): void {
  if (state.role !== 'follower') becomeFollower(ctx, state);
  // The term has not changed, so the vote must stay: only `updateTerm` may clear it.
  if (hasMutation(ctx, 'clears-vote-on-following')) {
    state.votedFor = '';
    persistTermAndVote(ctx, state);
  }
  state.leader = leader;
  state.hasLeaderContact = true;
  recordLeaderContact(ctx, state);
  resetElectionTimer(ctx, state);
}

export function onAppendEntries(
  ctx: RaftContext,
  state: ServerState,
  message: RaftMessage<'AppendEntries'>,
): void {
  const body = message.body;
  const { from } = message;
  const { prevLogIndex, entries, leaderCommit, round } = body;
  // A term has one leader, so this message is stale or comes from a mutant.
  if (state.role === 'leader') return;
  if (body.term < state.currentTerm && !hasMutation(ctx, 'accepts-old-leaders')) {
    const term = state.currentTerm;
    ctx.send(from, 'Appended', { term, success: false, conflictIndex: 0, conflictTerm: 0, round });
    return;
  }
  acceptLeader(ctx, state, from);
  if (hasMutation(ctx, 'commits-unmatched-entries'))
    commitTo(ctx, state, Math.min(leaderCommit, getLastIndex(ctx)));
  if (!matchesPrevEntry(ctx, body)) {
    const { currentTerm: term } = state;
    ctx.send(from, 'Appended', { term, success: false, ...findConflict(ctx, prevLogIndex), round });
    return;
  }
  const matchIndex = prevLogIndex + entries.length;
  const reply: AppendEntriesReply = { term: state.currentTerm, success: true, matchIndex, round };
  if (hasMutation(ctx, 'replies-before-persisting')) {
    ctx.send(from, 'Appended', reply);
    storeEntries(ctx, state, body);
  } else {
    storeEntries(ctx, state, body);
    ctx.send(from, 'Appended', reply);
  }
  // "min(leaderCommit, index of last new entry)" (Figure 2): later entries may still conflict with the
  // leader's log.
  commitTo(ctx, state, Math.min(leaderCommit, matchIndex));
}

/** The consistency check. Entries covered by the snapshot are committed, so they always match. */
const matchesPrevEntry = (ctx: RaftContext, { prevLogIndex, prevLogTerm }: AppendEntries): boolean =>
  getTermAt(ctx, prevLogIndex) === prevLogTerm || prevLogIndex < getSnapshotIndex(ctx);

/** "The term of the conflicting entry and the first index it stores for that term" (§5.3). */
function findConflict(
  ctx: RaftContext,
  prevLogIndex: number,
): { conflictIndex: number; conflictTerm: number } {
  const last = getLastIndex(ctx);
  if (prevLogIndex > last) return { conflictIndex: last + 1, conflictTerm: 0 };
  const conflictTerm = getTermAt(ctx, prevLogIndex);
  let conflictIndex = prevLogIndex;
  while (conflictIndex > getSnapshotIndex(ctx) + 1 && getTermAt(ctx, conflictIndex - 1) === conflictTerm)
    conflictIndex--;
  return { conflictIndex, conflictTerm };
}

/**
 * "If an existing entry conflicts with a new one, delete the existing entry and all that follow it. Append
 * any new entries not already in the log" (Figure 2). Matching entries are left alone, because the message
 * may be stale.
 */
function storeEntries(ctx: RaftContext, state: ServerState, { prevLogIndex, entries }: AppendEntries): void {
  if (hasMutation(ctx, 'truncates-on-every-append') && getLastIndex(ctx) > prevLogIndex) {
    truncateFrom(ctx, prevLogIndex + 1);
    refreshMembers(ctx, state);
  }
  if (entries.length === 0) return;
  const snapshotIndex = getSnapshotIndex(ctx);
  for (const entry of entries) {
    if (entry.index <= snapshotIndex) continue;
    const existing = getEntryAt(ctx, entry.index);
    if (existing?.term === entry.term) continue;
    if (existing !== undefined) {
      truncateFrom(ctx, entry.index);
      refreshMembers(ctx, state);
    }
    appendEntry(ctx, entry);
    if (entry.f === 'members') refreshMembers(ctx, state);
  }
}

export function onAppended(ctx: RaftContext, state: ServerState, message: RaftMessage<'Appended'>): void {
  const body = message.body;
  const { from: peer } = message;
  if (state.role !== 'leader' || body.term !== state.currentTerm) return;
  if (state.nextIndex[peer] === undefined) return;
  markActive(state, peer);
  ackRound(ctx, state, peer, body.round);
  flushReads(ctx, state);
  if (!body.success) return decrementNextIndex(ctx, state, peer, body.conflictIndex, body.conflictTerm);
  advanceMatchIndex(ctx, state, peer, body.matchIndex);
}

/** Records that a follower's log matches up to `index`. */
function advanceMatchIndex(ctx: RaftContext, state: ServerState, peer: NodeId, index: number): void {
  if (index <= (state.matchIndex[peer] as number)) return;
  state.matchIndex[peer] = index;
  state.nextIndex[peer] = index + 1;
  advanceCommit(ctx, state);
  if (state.role !== 'leader') return;
  if (getLastIndex(ctx) > index && !hasInflight(state, peer)) replicate(ctx, state, peer);
}

/**
 * Moves `nextIndex` back after a rejection: to just after the leader's last entry of `conflictTerm`, or to
 * `conflictIndex` if the leader has no such entry. Ignores stale rejections.
 */
function decrementNextIndex(
  ctx: RaftContext,
  state: ServerState,
  peer: NodeId,
  conflictIndex: number,
  conflictTerm: number,
): void {
  if (conflictIndex === 0) return;
  let nextIndex = conflictIndex;
  if (conflictTerm > 0) {
    for (let i = state.nextIndex[peer] as number; i > conflictIndex; i--) {
      if (getTermAt(ctx, i - 1) === conflictTerm) {
        nextIndex = i;
        break;
      }
    }
  }
  nextIndex = Math.max(nextIndex, (state.matchIndex[peer] as number) + 1);
  if (nextIndex >= (state.nextIndex[peer] as number)) return;
  state.nextIndex[peer] = nextIndex;
  replicate(ctx, state, peer);
}

/** Handles InstallSnapshot (§7, Figure 13). Snapshots are sent whole, not in chunks. */
export function onInstallSnapshot(
  ctx: RaftContext,
  state: ServerState,
  message: RaftMessage<'InstallSnapshot'>,
): void {
  const { term, snapshot } = message.body;
  if (state.role === 'leader') return;
  if (term === state.currentTerm) {
    acceptLeader(ctx, state, message.from);
    // Installing an older snapshot would roll back the state machine.
    if (snapshot.lastIncludedIndex > state.commitIndex) installSnapshot(ctx, state, snapshot);
  }
  ctx.send(message.from, 'Installed', {
    term: state.currentTerm,
    matchIndex: term === state.currentTerm ? snapshot.lastIncludedIndex : 0,
  });
}

/** "Retain log entries following it" if the log has its last entry, else "discard the entire log" (Figure 13). */
function installSnapshot(ctx: RaftContext, state: ServerState, snapshot: Snapshot): void {
  const { lastIncludedIndex, machine } = snapshot;
  const remainingEntries = getEntriesAfterSnapshot(snapshot, getEntries(ctx));
  ctx.persist(SNAPSHOT, snapshot);
  ctx.persist(LOG, remainingEntries);
  state.commitIndex = lastIncludedIndex;
  state.lastApplied = lastIncludedIndex;
  state.machine = copyStateMachine(machine);
  state.appliedFrom = lastIncludedIndex + 1;
  state.applied = [];
  refreshMembers(ctx, state);
}

export function onInstalled(ctx: RaftContext, state: ServerState, message: RaftMessage<'Installed'>): void {
  const { term, matchIndex } = message.body;
  if (state.role !== 'leader' || term !== state.currentTerm) return;
  markActive(state, message.from);
  if (state.nextIndex[message.from] !== undefined) advanceMatchIndex(ctx, state, message.from, matchIndex);
}
