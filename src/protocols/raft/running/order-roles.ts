/**
 * Raft for a stream of orders. A leader sends the end of its log whole, and a follower replaces its own with it. That
 * bounds the logs without snapshots, which a leader that lacks committed entries could not overwrite.
 */

import type { Context, NodeId, Role } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { TERM_AND_VOTE } from '../disk';
import { ELECTION_TIMER, HEARTBEAT_TIMER } from '../term-and-timers';
import type { TermAndVote } from '../types';

/** Both the shortest election timeout, and how long a client waits. */
export const TIMEOUT_US = second;
/** Each request sends heartbeats too, and requests are 500 ms apart. */
const HEARTBEAT_US = 510 * ms;
/** With any seed, S1's first vote requests then arrive before any other timeout. */
const FIRST_TIMEOUT_US = 800 * ms;
/** A leader ignores new orders while it has this many uncommitted entries. */
export const MAX_UNCOMMITTED = 3;
/** A log keeps this many entries before its last committed one, for the scene. */
const KEPT_ENTRIES = 2;

export interface OrderParams {
  readonly mutant: 'none' | 'votes-for-any-log' | 'reads-without-quorum';
  readonly electionMaxUs: number;
}

/** `order` is the number of the latest order up to this entry. */
type OrderEntry = {
  readonly index: number;
  readonly term: number;
  readonly order: number;
  readonly isNoOp: boolean;
};
/** It always has the entry at `commitIndex`. */
export type OrderLog = { readonly entries: readonly OrderEntry[]; readonly commitIndex: number };

export interface OrderMessages {
  /** Without an order, it is a read. */
  request: { readonly call: string; readonly order: number | null };
  answer: { readonly call: string; readonly order: number };
  RequestVote: { readonly term: number; readonly last: OrderEntry };
  Vote: { readonly term: number; readonly voteGranted: boolean; readonly isLogOlder: boolean };
  AppendEntries: { readonly term: number; readonly log: OrderLog; readonly round: number };
  Appended: { readonly term: number; readonly matchIndex: number; readonly round: number };
}

export interface OrderDisk {
  'term and vote': TermAndVote;
  log: OrderLog;
}

interface OrderState {
  role: 'follower' | 'candidate' | 'leader';
  /** Its election timeout. */
  timeoutUs: number;
  /** Counts a leader's broadcasts. */
  round: number;
  /** Each client's latest request, which is answered once a follower confirms that round. */
  pending: {
    readonly client: NodeId;
    readonly call: string;
    readonly order: number | null;
    readonly round: number;
  }[];
}

type OrderContext = Context<OrderMessages, OrderParams, OrderDisk>;
type OrderRole<State> = Role<State, OrderMessages, OrderParams, OrderDisk>;

const EMPTY_LOG: OrderLog = { entries: [{ index: 0, term: 0, order: 0, isNoOp: true }], commitIndex: 0 };

export const getLast = ({ entries }: OrderLog): OrderEntry => entries.at(-1) as OrderEntry;
const getCommitted = ({ entries, commitIndex }: OrderLog) =>
  entries.find(({ index }) => index === commitIndex) as OrderEntry;
const getLog = (ctx: OrderContext) => ctx.durable('log') ?? EMPTY_LOG;
const getTerm = (ctx: OrderContext) => ctx.durable(TERM_AND_VOTE)?.currentTerm ?? 0;
const listPeers = (ctx: OrderContext) => ctx.nodes('server').filter((id) => id !== ctx.self);
const isOlder = (a: OrderEntry, b: OrderEntry) => (a.term - b.term || a.index - b.index) < 0;

/** Draws a new election timeout, and starts it. */
function drawTimeout(ctx: OrderContext, state: OrderState): void {
  state.timeoutUs = TIMEOUT_US + ctx.choose((ctx.params.electionMaxUs - TIMEOUT_US) / ms + 1) * ms;
  ctx.after(ELECTION_TIMER, state.timeoutUs);
}

function broadcast(ctx: OrderContext, state: OrderState): void {
  state.round++;
  for (const peer of listPeers(ctx))
    ctx.send(peer, 'AppendEntries', { term: getTerm(ctx), log: getLog(ctx), round: state.round });
  ctx.after(HEARTBEAT_TIMER, HEARTBEAT_US);
}

/** @param order Null for a no-op. */
function append(ctx: OrderContext, order: number | null): void {
  const log = getLog(ctx);
  const last = getLast(log);
  const entry = {
    index: last.index + 1,
    term: getTerm(ctx),
    order: order ?? last.order,
    isNoOp: order === null,
  };
  ctx.persist('log', { ...log, entries: [...log.entries, entry] });
}

function answer(ctx: OrderContext, client: NodeId, { call, order }: OrderMessages['request']): void {
  ctx.send(client, 'answer', { call, order: order ?? getCommitted(getLog(ctx)).order });
}

function onRequest(
  ctx: OrderContext,
  state: OrderState,
  client: NodeId,
  request: OrderMessages['request'],
): void {
  const log = getLog(ctx);
  if (request.order !== null) {
    if (getLast(log).index - log.commitIndex >= MAX_UNCOMMITTED) return;
    append(ctx, request.order);
  }
  // A quick read sends heartbeats too, so that all designs meet the same losses.
  broadcast(ctx, state);
  if (request.order === null && ctx.params.mutant === 'reads-without-quorum')
    return answer(ctx, client, request);
  state.pending = [
    ...state.pending.filter((other) => other.client !== client),
    { ...request, client, round: state.round },
  ];
}

/** One follower makes a majority. Every log that the leader has sent ends with an entry of its own term. */
function onAppended(
  ctx: OrderContext,
  state: OrderState,
  { matchIndex, round }: OrderMessages['Appended'],
): void {
  const { entries, commitIndex } = getLog(ctx);
  if (matchIndex > commitIndex)
    ctx.persist('log', {
      entries: entries.filter(({ index }) => index >= matchIndex - KEPT_ENTRIES),
      commitIndex: matchIndex,
    });
  for (const request of state.pending) if (request.round <= round) answer(ctx, request.client, request);
  state.pending = state.pending.filter((request) => request.round > round);
}

function onAppendEntries(
  ctx: OrderContext,
  state: OrderState,
  from: NodeId,
  { term, log, round }: OrderMessages['AppendEntries'],
): void {
  if (term < getTerm(ctx)) return ctx.send(from, 'Appended', { term: getTerm(ctx), matchIndex: 0, round: 0 });
  state.role = 'follower';
  ctx.after(ELECTION_TIMER, state.timeoutUs);
  const own = getLog(ctx);
  const committed = getCommitted(own);
  // A new leader may know less about what is committed. Without the vote check, it may even lack that entry.
  const hasCommitted = log.entries.some(
    (entry) => entry.index === committed.index && entry.term === committed.term,
  );
  const commitIndex = Math.max(log.commitIndex, hasCommitted ? own.commitIndex : 0);
  // A message that a later one has overtaken must not shorten the log.
  if (!isOlder(getLast(log), getLast(own))) ctx.persist('log', { ...log, commitIndex });
  ctx.send(from, 'Appended', { term, matchIndex: getLast(log).index, round });
}

function onRequestVote(
  ctx: OrderContext,
  state: OrderState,
  from: NodeId,
  { term, last }: OrderMessages['RequestVote'],
): void {
  const isFree = term === getTerm(ctx) && !ctx.durable(TERM_AND_VOTE)?.votedFor;
  const isLogOlder =
    isFree && ctx.params.mutant !== 'votes-for-any-log' && isOlder(last, getLast(getLog(ctx)));
  const voteGranted = isFree && !isLogOlder;
  if (voteGranted) {
    ctx.persist(TERM_AND_VOTE, { currentTerm: term, votedFor: from });
    ctx.after(ELECTION_TIMER, state.timeoutUs);
  }
  ctx.send(from, 'Vote', { term: getTerm(ctx), voteGranted, isLogOlder });
}

function updateTerm(ctx: OrderContext, state: OrderState, term: number): void {
  ctx.persist(TERM_AND_VOTE, { currentTerm: term, votedFor: '' });
  if (state.role === 'leader') drawTimeout(ctx, state);
  ctx.cancel(HEARTBEAT_TIMER);
  state.role = 'follower';
  state.pending = [];
}

/** One of exactly three servers. */
export const orderServer: OrderRole<OrderState> = {
  init(ctx) {
    const state: OrderState = { role: 'follower', timeoutUs: 0, round: 0, pending: [] };
    drawTimeout(ctx, state);
    if (ctx.self === 'S1' && getTerm(ctx) === 0) ctx.after(ELECTION_TIMER, FIRST_TIMEOUT_US);
    return state;
  },
  onMessage(ctx, state, { kind, from, body }) {
    if (kind === 'request' && state.role === 'leader') onRequest(ctx, state, from, body);
    if (kind === 'request' || kind === 'answer') return;
    if (body.term > getTerm(ctx)) updateTerm(ctx, state, body.term);
    if (kind === 'AppendEntries') return onAppendEntries(ctx, state, from, body);
    if (kind === 'RequestVote') return onRequestVote(ctx, state, from, body);
    if (body.term < getTerm(ctx)) return;
    if (kind === 'Appended' && state.role === 'leader') onAppended(ctx, state, body);
    if (kind !== 'Vote' || !body.voteGranted || state.role !== 'candidate') return;
    state.role = 'leader';
    ctx.cancel(ELECTION_TIMER);
    append(ctx, null);
    broadcast(ctx, state);
  },
  onTimer(ctx, state, { name }) {
    if (name === HEARTBEAT_TIMER) return broadcast(ctx, state);
    const term = getTerm(ctx) + 1;
    state.role = 'candidate';
    ctx.persist(TERM_AND_VOTE, { currentTerm: term, votedFor: ctx.self });
    for (const peer of listPeers(ctx)) ctx.send(peer, 'RequestVote', { term, last: getLast(getLog(ctx)) });
    drawTimeout(ctx, state);
  },
};

/** Sends each request to all servers, and first to the one that answered last. It takes the first answer. */
export const orderClient: OrderRole<{ call: string; server: string }> = {
  init: () => ({ call: '', server: '' }),
  onInvoke(ctx, state, { id: call, f }) {
    state.call = call;
    ctx.after('timeout', TIMEOUT_US);
    const order = f === 'write' ? Number(call.split('/')[1]) : null;
    const servers = ctx
      .nodes('server')
      .toSorted((a, b) => Number(b === state.server) - Number(a === state.server));
    for (const server of servers) ctx.send(server, 'request', { call, order });
  },
  onMessage(ctx, state, { kind, from, body }) {
    if (kind !== 'answer' || body.call !== state.call) return;
    ctx.cancel('timeout');
    ctx.complete(state.call, 'ok', { as: 'value', value: body.order });
    state.call = '';
    state.server = from;
  },
  onTimer(ctx, state) {
    ctx.complete(state.call, 'unknown', { as: 'timeout' });
    state.call = '';
  },
};
