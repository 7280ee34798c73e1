/** The leader role: initialization after an election (§5.2), heartbeats and client requests (§8). */

import type { Json, NodeId } from '#/engine/sim';
import { startQuorumCheck } from './check-quorum';
import { advanceCommit } from './commit';
import { appendEntry, getEntryAt, getLastIndex } from './log';
import { planMembershipChange, refreshMembers } from './membership';
import { hasMutation } from './mutants';
import { recountReachable } from './quorum';
import { onRead } from './read-index';
import { broadcastHeartbeat, replicateNewEntry } from './send-entries';
import { forEachPeer, initProgress, type ServerState } from './state';
import { findSession, parseCallId } from './state-machine';
import { ELECTION_TIMER, recordLeadership } from './term-and-timers';
import type { LogEntry, RaftContext, RaftMessage } from './types';

/**
 * "When a leader first comes to power, it initializes all nextIndex values to the index just after the last one in
 * its log" (§5.3). It begins with a no-op, since it may commit entries of its own term only (§5.4.2, §8).
 */
export function becomeLeader(ctx: RaftContext, state: ServerState): void {
  recountReachable(ctx, state);
  state.role = 'leader';
  state.leader = ctx.self;
  state.hasLeaderContact = false;
  ctx.cancel(ELECTION_TIMER);
  startQuorumCheck(ctx, state);
  recordLeadership(ctx, state);
  state.nextIndex = {};
  state.matchIndex = {};
  state.sentIndex = {};
  state.ackedRound = {};
  state.round = 0;
  state.pendingReads = [];
  state.pendingRounds = [];
  state.leaseUntilUs = -1;
  const index = getLastIndex(ctx) + 1;
  state.noOpIndex = 0;
  forEachPeer(ctx, state, (peer) => initProgress(state, peer, index));
  if (ctx.params.writesNoOp && !hasMutation(ctx, 'skips-the-no-op')) {
    state.noOpIndex = index;
    appendEntry(ctx, createNoOp(index, state.currentTerm));
  }
  broadcastHeartbeat(ctx, state);
  advanceCommit(ctx, state);
}

const createNoOp = (index: number, term: number): LogEntry => ({
  index,
  term,
  f: 'no-op',
  value: null,
  call: '',
});

export function onHeartbeat(ctx: RaftContext, state: ServerState): void {
  if (state.role !== 'leader') return;
  // CheckQuorum may have been switched on during this term.
  startQuorumCheck(ctx, state);
  recountReachable(ctx, state);
  advanceCommit(ctx, state);
  // A removed leader steps down when its removal commits, which may have just happened.
  if (state.role === 'leader') broadcastHeartbeat(ctx, state);
}

/** Handles a client request (§8). Non-leaders redirect, and retries are deduplicated. */
export function onRequest(ctx: RaftContext, state: ServerState, message: RaftMessage<'request'>): void {
  const { call, f, value } = message.body;
  const { from } = message;
  if (state.role !== 'leader') {
    ctx.send(from, 'redirect', { call, leader: state.leader });
    return;
  }
  if (f === 'read' && ctx.params.reads !== 'log') return onRead(ctx, state, call, from);
  if (!hasMutation(ctx, 'reapplies-retries')) {
    const callId = parseCallId(call);
    const session = findSession(state.machine, callId);
    if (session !== null) {
      if (session.serial === callId.serial) resendReply(ctx, from, call, session.answer);
      return;
    }
    if (isAwaitingApply(ctx, state, call)) return;
  }
  if (f === 'read' || f === 'write' || f === 'cas') return appendCommand(ctx, state, { f, value, call });
  const change = planMembershipChange(ctx, state, f, value);
  if ('reason' in change) ctx.send(from, 'rejection', { call, reason: change.reason });
  else appendCommand(ctx, state, { f: 'members', value: change.members, call });
}

/** True if the call is in the log but not yet applied. */
function isAwaitingApply(ctx: RaftContext, { lastApplied }: ServerState, call: string): boolean {
  for (let index = getLastIndex(ctx); index > lastApplied; index--) {
    if (getEntryAt(ctx, index)?.call === call) return true;
  }
  return false;
}

const resendReply = (ctx: RaftContext, client: NodeId, call: string, value: Json): void =>
  ctx.send(client, 'answer', { call, value, index: 0, term: 0, inTerm: 0 });

/** "The leader appends the command to its log as a new entry, then issues AppendEntries" (§5.3). */
function appendCommand(
  ctx: RaftContext,
  state: ServerState,
  command: Pick<LogEntry, 'f' | 'value' | 'call'>,
): void {
  const { f, value, call } = command;
  appendEntry(ctx, { index: getLastIndex(ctx) + 1, term: state.currentTerm, f, value, call });
  if (f === 'members') refreshMembers(ctx, state);
  replicateNewEntry(ctx, state);
  advanceCommit(ctx, state);
}
