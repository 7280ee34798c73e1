/** Commits entries (§5.3, §5.4.2), applies them in order, replies to clients and compacts the log (§7). */

import type { NodeId } from '#/engine/sim';
import { LOG, SNAPSHOT } from './disk';
import {
  getEntries,
  getEntriesFrom,
  getEntryAt,
  getLastIndex,
  getSnapshot,
  getSnapshotIndex,
  getTermAt,
} from './log';
import { stepDownIfRemoved } from './membership';
import { hasMutation } from './mutants';
import { getQuorumValue } from './quorum';
import { flushReads } from './read-index';
import type { ServerState } from './state';
import { getMembers } from './state';
import { apply, copyStateMachine, parseCallId } from './state-machine';
import type { LogEntry, RaftContext } from './types';

/**
 * Compacts the log (§7) after `snapshotEvery` applied entries. The snapshot is persisted before the log is
 * truncated; `getLiveEntries` ignores the entries that a crash in between leaves behind.
 */
function maybeTakeSnapshot(ctx: RaftContext, state: ServerState): void {
  const interval = ctx.params.snapshotEvery;
  const { lastApplied } = state;
  if (interval === 0 || lastApplied - getSnapshotIndex(ctx) < interval) return;
  const lastIncludedTerm = getTermAt(ctx, lastApplied);
  if (lastIncludedTerm < 0) return;
  const remainingEntries = getEntriesFrom(ctx, lastApplied + 1);
  ctx.persist(SNAPSHOT, {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm,
    members: getMembersAt(ctx, lastApplied),
    machine: copyStateMachine(state.machine),
  });
  ctx.persist(LOG, remainingEntries);
}

/** Returns the configuration in effect at `index`. */
function getMembersAt(ctx: RaftContext, index: number): readonly string[] {
  const latestChange = getEntries(ctx).findLast((e) => e.f === 'members' && e.index <= index);
  if (latestChange) return latestChange.value as readonly string[];
  const snapshot = getSnapshot(ctx);
  if (snapshot) return snapshot.members;
  const initialMembers = ctx.durable('members');
  return getMembers(initialMembers === undefined ? {} : { members: initialMembers }, ctx.nodes('server'));
}

/**
 * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm:
 * set commitIndex = N" (Figure 2). Entries of earlier terms are committed with it, never by counting (Figure 8).
 */
export function advanceCommit(ctx: RaftContext, state: ServerState): void {
  if (state.role !== 'leader') return;
  const { self } = ctx;
  const last = getLastIndex(ctx);
  if (last <= state.commitIndex) return;
  const quorumIndex = getQuorumValue(ctx, state, (member) =>
    member === self ? last : (state.matchIndex[member] ?? 0),
  );
  if (quorumIndex <= state.commitIndex) return;
  if (getTermAt(ctx, quorumIndex) === state.currentTerm || hasMutation(ctx, 'counts-old-terms'))
    commitTo(ctx, state, quorumIndex);
}

export function commitTo(ctx: RaftContext, state: ServerState, index: number): void {
  if (index <= state.commitIndex) return;
  state.commitIndex = index;
  while (state.lastApplied < state.commitIndex) {
    const entry = getEntryAt(ctx, state.lastApplied + 1);
    if (entry === undefined) break;
    applyEntry(ctx, state, entry);
  }
  if (state.role === 'leader') flushReads(ctx, state);
  maybeTakeSnapshot(ctx, state);
  if (state.role === 'leader') stepDownIfRemoved(ctx, state);
}

/** Caches the last result of `getEntryId`, because all servers apply the same entry in quick succession. */
let cached: { readonly entry: LogEntry; readonly id: string } | null = null;

/** Identifies an entry as `<term> <call>`, for the property checks. */
export function getEntryId(entry: LogEntry): string {
  if (cached?.entry !== entry) {
    const { term, f, call } = entry;
    cached = { entry, id: `${term} ${call === '' ? f : call}` };
  }
  return cached.id;
}

function applyEntry(ctx: RaftContext, state: ServerState, entry: LogEntry): void {
  const { index, call } = entry;
  const callId = call === '' ? null : parseCallId(call);
  const result = apply(state.machine, entry, callId, hasMutation(ctx, 'reapplies-retries'));
  state.lastApplied = index;
  state.applied.push([getEntryId(entry), state.currentTerm]);
  ctx.record({ kind: 'effect', name: 'applied', value: { entry, inTerm: state.currentTerm } });
  if (state.role !== 'leader' || callId === null) return;
  ctx.send(callId.client as NodeId, 'answer', {
    call,
    value: result,
    index,
    term: entry.term,
    inTerm: state.currentTerm,
  });
}
