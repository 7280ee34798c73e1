/** Commits entries (§5.3, §5.4.2), applies them in order, replies to clients and compacts the log (§7). */

import type { NodeId } from '#/sim';
import { LOG, SNAPSHOT } from './disk';
import { entriesFrom, entryAt, getEntries, getSnapshot, lastIndex, snapshotIndex, termAt } from './log';
import { stepDownIfRemoved } from './membership';
import { hasMutation } from './mutant-names';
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
  if (interval === 0 || lastApplied - snapshotIndex(ctx) < interval) return;
  const lastIncludedTerm = termAt(ctx, lastApplied);
  if (lastIncludedTerm < 0) return;
  const rest = entriesFrom(ctx, lastApplied + 1);
  ctx.persist(SNAPSHOT, {
    lastIncludedIndex: lastApplied,
    lastIncludedTerm,
    members: getMembersAt(ctx, lastApplied),
    machine: copyStateMachine(state.machine),
  });
  ctx.persist(LOG, rest);
}

/** Returns the configuration in effect at `index`. */
function getMembersAt(ctx: RaftContext, index: number): readonly string[] {
  const latest = getEntries(ctx).findLast((e) => e.f === 'members' && e.index <= index);
  if (latest) return latest.value as readonly string[];
  const previous = getSnapshot(ctx);
  if (previous) return previous.members;
  const initial = ctx.durable('members');
  return getMembers(initial === undefined ? {} : { members: initial }, ctx.nodes('server'));
}

/**
 * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm:
 * set commitIndex = N" (Figure 2). Entries of earlier terms are committed with it, never by counting (Figure 8).
 */
export function advanceCommit(ctx: RaftContext, state: ServerState): void {
  if (state.role !== 'leader') return;
  const { self } = ctx;
  const last = lastIndex(ctx);
  if (last <= state.commitIndex) return;
  const n = getQuorumValue(ctx, state, (member) =>
    member === self ? last : (state.matchIndex[member] ?? 0),
  );
  if (n <= state.commitIndex) return;
  if (termAt(ctx, n) === state.currentTerm || hasMutation(ctx, 'counts-old-terms')) commitTo(ctx, state, n);
}

export function commitTo(ctx: RaftContext, state: ServerState, index: number): void {
  if (index <= state.commitIndex) return;
  state.commitIndex = index;
  while (state.lastApplied < state.commitIndex) {
    const entry = entryAt(ctx, state.lastApplied + 1);
    if (entry === undefined) break;
    applyEntry(ctx, state, entry);
  }
  if (state.role === 'leader') flushReads(ctx, state);
  maybeTakeSnapshot(ctx, state);
  if (state.role === 'leader') stepDownIfRemoved(ctx, state);
}

/** One-element cache: servers apply the same entry one after another. */
let cached: { readonly entry: LogEntry; readonly name: string } | null = null;

/** Identifies an entry as `<term> <call>`, for the property checks. */
export function getEntryId(entry: LogEntry): string {
  if (cached?.entry !== entry) {
    const { term, f, call } = entry;
    cached = { entry, name: `${term} ${call === '' ? f : call}` };
  }
  return cached.name;
}

function applyEntry(ctx: RaftContext, state: ServerState, entry: LogEntry): void {
  const { index, call } = entry;
  const callId = call === '' ? null : parseCallId(call);
  const answer = apply(state.machine, entry, callId, hasMutation(ctx, 'runs-retries-again'));
  state.lastApplied = index;
  state.applied.push([getEntryId(entry), state.currentTerm]);
  if (state.role !== 'leader' || callId === null) return;
  ctx.send(callId.client as NodeId, 'answer', {
    call,
    value: answer,
    index,
    term: entry.term,
    inTerm: state.currentTerm,
  });
}
