/** A replica's volatile state, and helpers shared by all policies. */

import type { Json, NodeId } from '#/sim';
import type { Cell } from './cell';
import { parseCallId } from './disk';
import type { ClientRequest, RegisterContext, RegisterSpec } from './types';

/** A request in progress under the `majority` or `quorum` policy. */
export interface QuorumRound {
  readonly request: ClientRequest;
  /** The client, or the replica that forwarded the request. */
  readonly from: NodeId;
  phase: 'querying' | 'storing';
  /** The replicas that have replied in this phase, including this one. */
  responders: readonly NodeId[];
  /** The latest cell among the replies. */
  latest: Cell;
  answer: Json;
}

export interface ReplicaState {
  readonly initial: Json;
  /** For display; refreshed on every event. */
  isLeader: boolean;
  rounds: Record<string, QuorumRound>;
  /** The operation names of pending forwarded calls, by call ID. */
  forwarded: Record<string, string>;
  /** The last unacknowledged change, by peer and key. */
  unacked: Record<string, Record<string, number>>;
}

export const createState = (initial: Json): ReplicaState => ({
  initial,
  isLeader: false,
  rounds: {},
  forwarded: {},
  unacked: {},
});

export const getPeers = (ctx: RegisterContext): readonly NodeId[] =>
  ctx.nodes('replica').filter((id) => id !== ctx.self);

/** Returns the key's own policy, or else the global one. */
export const getPolicy = (ctx: RegisterContext, key: string) =>
  ctx.params[`${key}Policy`] ?? ctx.params.policy;

/** The first replica. There is no failover. */
export const getLeader = (ctx: RegisterContext): NodeId => ctx.nodes('replica')[0] as NodeId;

const getMajoritySize = (ctx: RegisterContext): number => Math.floor(ctx.nodes('replica').length / 2) + 1;

/** Returns the number of replies, including the local one, that complete the current phase. */
export function getQuorumSize(ctx: RegisterContext, { request, phase }: QuorumRound): number {
  if (getPolicy(ctx, request.key) !== 'quorum') return getMajoritySize(ctx);
  return (phase === 'querying' ? ctx.params.readCopies : ctx.params.writeCopies) ?? 1;
}

export function sendReply(ctx: RegisterContext, to: NodeId, call: string, value: Json): void {
  ctx.send(to, 'answer', { call, value });
}

/** `outcome` is `failed` only if the call can never take effect. */
export function sendRejection(
  ctx: RegisterContext,
  to: NodeId,
  call: string,
  reason: string,
  outcome: 'failed' | 'unknown',
): void {
  ctx.send(to, 'refusal', { call, why: reason, known: outcome });
}

const peerTimeoutTimer = (call: string): string => `give up on ${call}`;

/** Starts the timeout for peers, unless `giveUpUs` is 0. */
export function startPeerTimeout(ctx: RegisterContext, call: string, multiplier = 1): void {
  const giveUpUs = ctx.params.giveUpUs * multiplier;
  if (giveUpUs > 0) ctx.after(peerTimeoutTimer(call), giveUpUs, call);
}

export function cancelPeerTimeout(ctx: RegisterContext, call: string): void {
  if (ctx.params.giveUpUs > 0) ctx.cancel(peerTimeoutTimer(call));
}

export const getClient = (call: string): NodeId => parseCallId(call).client as NodeId;

export const supportsCas = ({ cas }: RegisterSpec, key: string): boolean =>
  typeof cas === 'boolean' ? cas : cas.includes(key);
