/** The lesson's proposer and acceptor, for one seat after another. Each seat is a decision of its own, from ballot #1. */

import { type Context, type Json, type Message, nodeId, type Role } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { acceptor } from '../acceptor';
import { type ProposerState, proposer } from '../proposer';
import type { PaxosContext, PaxosDisk, PaxosMessages, PaxosParams } from '../types';

/** Then the servers give a seat up. Its last requests arrive before the next sale begins. */
export const SALE_US = 1600 * ms;
const HEARTBEAT_US = 500 * ms;
const TAKEOVER_US = 4 * second;

const NAMES = { ann: 'Ann', bob: 'Bob' } as const;
export type Server = keyof typeof NAMES;
export const SERVERS = ['ann', 'bob'] as const;
export const ACCEPTORS = ['S1', 'S2', 'S3'] as const;

export interface SaleParams extends PaxosParams {
  readonly bobStartsUs: number;
  /** Whether Bob's server proposes only while it misses the heartbeats of Ann's. */
  readonly hasLeader: boolean;
}
type OfSeat = { readonly seat: number };
export type SaleMessages = { [Kind in keyof PaxosMessages]: PaxosMessages[Kind] & OfSeat } & {
  open: OfSeat;
  close: OfSeat;
  heartbeat: null;
};
export type SaleDisk = PaxosDisk & { seat: number };
type SaleContext = Context<SaleMessages, SaleParams, SaleDisk>;
type SaleRole<State> = Role<State, SaleMessages, SaleParams, SaleDisk>;

export interface ServerState {
  /** The seat that is on sale, or 0. */
  seat: number;
  hasBooking: boolean;
  mayPropose: boolean;
  paxos: ProposerState;
}

/** Has what the lesson's roles use, and puts the seat's number on their messages and timers. */
function forSeat(ctx: SaleContext, seat: number): PaxosContext {
  const plain = ctx as unknown as PaxosContext;
  const used: Partial<PaxosContext> = {
    self: ctx.self,
    params: ctx.params,
    nodes: (role) => ctx.nodes(role),
    send: (to, kind, ...[body]) => (ctx as unknown as Context).send(to, kind, { ...body, seat }),
    after: (name, delayUs, data = null) => ctx.after(name, delayUs, { seat, data }),
    cancel: (name) => ctx.cancel(name),
    choose: (n) => ctx.choose(n),
    list: (key) => plain.list(key),
    persist: (key, value) => plain.persist(key, value),
    append: (key, value) => plain.append(key, value),
    complete() {},
  };
  return used as PaxosContext;
}

/** Opens and closes each sale. It never crashes, so that every design gets every seat. */
export const shop: SaleRole<{ seat: number }> = {
  init: () => ({ seat: 0 }),
  onInvoke(ctx, state, { id }) {
    ctx.complete(id, 'ok', { as: 'value' });
    state.seat++;
    for (const to of ctx.nodes('proposer')) ctx.send(to, 'open', { seat: state.seat });
    ctx.after('close', SALE_US);
  },
  onTimer(ctx, { seat }) {
    for (const to of ctx.nodes('proposer')) ctx.send(to, 'close', { seat });
  },
};

function propose(ctx: SaleContext, { seat, hasBooking, mayPropose, paxos }: ServerState): void {
  if (hasBooking && mayPropose)
    proposer.onInvoke?.(forSeat(ctx, seat), paxos, { id: '', f: 'book', value: NAMES[ctx.self as Server] });
}

/** Keeps the ballot, so that it is never used again. */
function stopProposing(ctx: SaleContext, { paxos }: ServerState): void {
  ctx.cancel('retry');
  paxos.phase = 'idle';
}

function sendHeartbeat(ctx: SaleContext): void {
  ctx.send(nodeId('bob'), 'heartbeat');
  ctx.after('heartbeat', HEARTBEAT_US);
}

/** After a restart, it waits for the next seat. */
export const server: SaleRole<ServerState> = {
  init(ctx) {
    const isFollower = ctx.params.hasLeader && ctx.self === 'bob';
    if (isFollower) ctx.after('takeover', TAKEOVER_US);
    else if (ctx.params.hasLeader) ctx.after('heartbeat', 0);
    return { seat: 0, hasBooking: false, mayPropose: !isFollower, paxos: proposer.init(forSeat(ctx, 0)) };
  },
  onMessage(ctx, state, message) {
    if (message.kind === 'heartbeat') {
      if (state.mayPropose) stopProposing(ctx, state);
      state.mayPropose = false;
      ctx.after('takeover', TAKEOVER_US);
    } else if (message.kind === 'open') {
      state.seat = message.body.seat;
      state.paxos = proposer.init(forSeat(ctx, state.seat));
      ctx.after('booking', ctx.self === 'bob' ? ctx.params.bobStartsUs : 0);
    } else if (message.kind === 'close') {
      stopProposing(ctx, state);
      Object.assign(state, { seat: 0, hasBooking: false });
    } else if (message.body.seat === state.seat)
      proposer.onMessage?.(forSeat(ctx, state.seat), state.paxos, message as Message<PaxosMessages>);
  },
  onTimer(ctx, state, timer) {
    if (timer.name === 'heartbeat') return sendHeartbeat(ctx);
    if (timer.name === 'retry') return proposer.onTimer?.(forSeat(ctx, state.seat), state.paxos, timer);
    state[timer.name === 'takeover' ? 'mayPropose' : 'hasBooking'] = true;
    propose(ctx, state);
  },
};

/** Keeps only the latest seat, and never answers about an earlier one. */
export const seatAcceptor: SaleRole<null> = {
  init: () => null,
  onMessage(ctx, _state, message) {
    const { seat } = message.body as OfSeat;
    const latest = ctx.durable('seat') ?? 0;
    if (seat < latest) return;
    if (seat > latest)
      ctx.atomically(() => {
        ctx.persist('seat', seat);
        ctx.persist('promised', 0);
        ctx.persist('accepted', []);
      });
    const state = { promised: ctx.durable('promised') ?? 0 };
    acceptor.onMessage?.(forSeat(ctx, seat), state, message as Message<PaxosMessages>);
  },
  onTimer(ctx, _state, timer) {
    const { seat, data } = timer.data as OfSeat & { readonly data: Json };
    acceptor.onTimer?.(forSeat(ctx, seat), { promised: ctx.durable('promised') ?? 0 }, { ...timer, data });
  },
};
