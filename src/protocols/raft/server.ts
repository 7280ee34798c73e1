/** The server role: startup, and dispatch of messages and timers to the rules of Figure 2. */

import { describe, describeDisk } from './describe';
import { getLiveEntries, LOG, MEMBERS, SNAPSHOT, TERM_AND_VOTE, validateDisk } from './disk';
import { onElectionTimeout, onPreVote, onPreVoted, onRequestVote, onVote } from './election';
import { onHeartbeat, onRequest } from './leader';
import { isInLeaderLease, recordLeaderContact, usesLeases } from './lease';
import { getEntries } from './log';
import { markReachable } from './quorum';
import { onAppendEntries, onAppended, onInstalled, onInstallSnapshot } from './replication';
import { isMember, restoreState, type ServerState } from './state';
import { ELECTION_TIMER, randomizeElectionTimeout, resetElectionTimer, updateTerm } from './term-and-timers';
import type { RaftContext, RaftDisk, RaftMessage, RaftRole } from './types';

function readDisk(ctx: RaftContext): Partial<RaftDisk> {
  const keys = [TERM_AND_VOTE, LOG, SNAPSHOT, MEMBERS] as const;
  const entries = keys.map((key) => [key, ctx.durable(key)]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** Builds the in-memory state from disk. A first start and a restart are handled alike. */
function start(ctx: RaftContext): ServerState {
  const disk = readDisk(ctx);
  const state = restoreState(disk, ctx.nodes('server'));
  randomizeElectionTimeout(ctx, state);
  if (isMember(ctx, state)) resetElectionTimer(ctx, state);
  recordLeaderContact(ctx, state);
  return state;
}

/**
 * With leases or pre-vote, a server that hears from a leader ignores RequestVote, including its term (thesis,
 * §4.2.3).
 */
const ignoresVoteRequests = (ctx: RaftContext, state: ServerState): boolean =>
  (usesLeases(ctx) && isInLeaderLease(ctx, state)) || (ctx.params.preVote === true && state.hasLeaderContact);

function onMessage(ctx: RaftContext, state: ServerState, message: RaftMessage): void {
  const { kind } = message;
  if (kind === 'request') return onRequest(ctx, state, message);
  if (kind === 'RequestVote' && ignoresVoteRequests(ctx, state)) return;
  if (kind === 'answer' || kind === 'redirect' || kind === 'rejection') return;
  const { term } = message.body;
  if (term > state.currentTerm && kind !== 'PreVote') updateTerm(ctx, state, term);
  markReachable(ctx, state, message.from);
  switch (kind) {
    case 'AppendEntries':
      return onAppendEntries(ctx, state, message);
    case 'Appended':
      return onAppended(ctx, state, message);
    case 'RequestVote':
      return onRequestVote(ctx, state, message);
    case 'Vote':
      return onVote(ctx, state, message);
    case 'PreVote':
      return onPreVote(ctx, state, message);
    case 'PreVoted':
      return onPreVoted(ctx, state, message);
    case 'InstallSnapshot':
      return onInstallSnapshot(ctx, state, message);
    case 'Installed':
      return onInstalled(ctx, state, message);
  }
}

export const server: RaftRole<ServerState> = {
  init(ctx) {
    const disk = readDisk(ctx);
    validateDisk(ctx.self, disk);
    // The history has no disk writes for what a scenario preloads.
    for (const name of [SNAPSHOT, LOG] as const) {
      const value = disk[name];
      if (value) ctx.record({ kind: 'effect', name, value });
    }
    return start(ctx);
  },
  onRecover(ctx) {
    const disk = readDisk(ctx);
    // A crash may have happened between persisting a snapshot and truncating the log.
    const log = getLiveEntries(disk);
    if (log.length < getEntries(ctx).length) ctx.persist(LOG, log);
    return start(ctx);
  },
  onMessage,
  onTimer(ctx, state, timer) {
    if (timer.name === ELECTION_TIMER) onElectionTimeout(ctx, state);
    else onHeartbeat(ctx, state);
  },
  describe,
  describeDisk,
};
