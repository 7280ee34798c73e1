/**
 * Lease reads (thesis, §6.4.1).
 *
 * Once a majority acknowledges a heartbeat round, the leader serves reads locally for one minimum election
 * timeout from the start of that round, minus a margin for clock drift (`driftBoundPercent`). In return, a
 * server does not vote within that timeout of hearing from a leader or of restarting. This is the only place
 * where Raft's safety depends on clocks.
 */

import { hasMutation } from './mutants';
import { getQuorumValue } from './quorum';
import type { ServerState } from './state';
import type { RaftContext } from './types';

export const usesLeases = (ctx: RaftContext): boolean => ctx.params.reads === 'lease';

/**
 * Records when a leader was last heard from. Also called at startup, because the server may have heard from a
 * leader just before crashing.
 */
export function recordLeaderContact(ctx: RaftContext, state: ServerState): void {
  if (usesLeases(ctx)) state.leaderContactUs = ctx.monotonic();
}

/** True while a leader's lease may depend on this server not voting. */
export const isInLeaderLease = (ctx: RaftContext, state: ServerState): boolean =>
  state.role !== 'leader' && ctx.monotonic() - state.leaderContactUs < ctx.params.electionMinUs;

/** Returns the lease duration on the leader's clock. */
function getLeaseDurationUs(ctx: RaftContext): number {
  const { electionMinUs, driftBoundPercent } = ctx.params;
  if (hasMutation(ctx, 'lease-without-margin')) return electionMinUs;
  return Math.floor((electionMinUs * (100 - driftBoundPercent)) / (100 + driftBoundPercent));
}

/** Records the start time of a heartbeat round. */
export function beginRound(ctx: RaftContext, state: ServerState): void {
  if (!usesLeases(ctx)) return;
  state.round++;
  state.pendingRounds = [...state.pendingRounds, { round: state.round, atUs: ctx.monotonic() }];
}

/** Records that a follower acknowledged `round`, and with it all earlier rounds. */
export function ackRound(ctx: RaftContext, state: ServerState, peer: string, round: number): void {
  if (round <= (state.ackedRound[peer] as number)) return;
  state.ackedRound[peer] = round;
  if (state.pendingRounds.length > 0) extendLease(ctx, state);
}

function extendLease(ctx: RaftContext, state: ServerState): void {
  const { self } = ctx;
  const { round } = state;
  const quorumRound = getQuorumValue(ctx, state, (m) => (m === self ? round : (state.ackedRound[m] ?? 0)));
  const confirmedRound = state.pendingRounds.findLast((r) => r.round <= quorumRound);
  if (confirmedRound === undefined) return;
  const startUs = hasMutation(ctx, 'lease-starts-at-reply') ? ctx.monotonic() : confirmedRound.atUs;
  state.leaseUntilUs = Math.max(state.leaseUntilUs, startUs + getLeaseDurationUs(ctx));
  state.pendingRounds = state.pendingRounds.filter((r) => r.round > confirmedRound.round);
}

export const hasLease = (ctx: RaftContext, state: ServerState): boolean =>
  usesLeases(ctx) && state.leaseUntilUs > ctx.monotonic();
